import type {VNode} from 'preact';
import {useEffect} from 'preact/hooks';

import {hasEnded, user} from '../api/session';
import {isOld} from '../live/connection';
import {Notice} from '../parts/notice';
import {Login, SessionEnded} from '../screens/entrance/login';
import {w} from '../words/current';
import {announcement} from './attention';
import {Finder} from './finder';
import {KeyHelp, overlay} from './keys';
import {go, place} from './navigation';
import {OldBanner} from './old_banner';
import {Side} from './side';

function Framed(): VNode {
  const {path, Screen, id} = place.value;
  const isWall = path === '/wall';
  useEffect(() => {
    if (path === '/login') void go('/', 'replaceState');
  }, [path]);
  return (
    <div class={isWall ? 'frameless' : 'frame'}>
      {!isWall && (
        <>
          <a class="skip" href="#main">
            {w.skip}
          </a>
          <Side />
        </>
      )}
      <main id="main" tabIndex={-1}>
        {isOld.value && <OldBanner />}
        <div class="screen" data-old={isOld.value}>
          <Screen key={path} id={id} />
        </div>
      </main>
      {overlay.value === 'finder' && <Finder />}
      {overlay.value === 'keys' && <KeyHelp />}
      <p class="unseen" role="status">
        {announcement}
      </p>
    </div>
  );
}

export function App(): VNode {
  const {path, Screen} = place.value;
  const inside = user.value ? <Framed /> : <Login />;
  return (
    <>
      {path === '/welcome' ? <Screen id="" /> : inside}
      {hasEnded.value && <SessionEnded />}
      <Notice />
    </>
  );
}
