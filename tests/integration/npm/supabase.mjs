// Clients of the original service log in with Supabase's own library.
import {GoTrueClient} from '@supabase/auth-js';

export async function supabase({base, email, password}) {
  const auth = new GoTrueClient({
    url: `${base}/auth/v1`,
    headers: {apikey: 'anon', Authorization: 'Bearer anon'},
    persistSession: false,
    autoRefreshToken: false,
  });
  const wrong = await auth.signInWithPassword({email, password: 'a wrong password'});
  if (wrong.data.session || !wrong.error) throw new Error('a wrong password logs in');

  const first = await auth.signInWithPassword({email, password});
  if (first.error) throw new Error(`logging in: ${first.error.message}`);
  const {session, user} = first.data;
  if (user.email !== email) throw new Error(`the user is ${JSON.stringify(user)}`);
  const second = await auth.refreshSession(session);
  if (second.error) throw new Error(`refreshing: ${second.error.message}`);

  const asked = await auth.getUser();
  if (asked.error) throw new Error(`asking for the user: ${asked.error.message}`);
  if (asked.data.user.id !== user.id) throw new Error(`it is ${JSON.stringify(asked.data.user)}`);

  const elsewhere = new GoTrueClient({url: `${base}/auth/v1`, persistSession: false, autoRefreshToken: false});
  await elsewhere.signInWithPassword({email, password});
  const others = await auth.signOut({scope: 'others'});
  if (others.error) throw new Error(`logging the others out: ${others.error.message}`);
  if (!(await elsewhere.getUser()).error) throw new Error('the other session goes on');

  const read = () => fetch(`${base}/api/monitors`, {
    headers: {Authorization: `Bearer ${second.data.session.access_token}`},
  });
  const answer = await read();
  if (answer.status !== 200) throw new Error(`its token gives ${answer.status}`);
  const left = await auth.signOut();
  if (left.error) throw new Error(`logging out: ${left.error.message}`);
  const later = await read();
  if (later.status !== 401) throw new Error(`after logging out its token gives ${later.status}`);
  return 'logged in, refreshed, asked for the user, logged others out, read, logged out';
}
