// A balancer as operators have one: below a path, to the first of its nodes that takes the connection.
import {once} from 'node:events';
import http from 'node:http';

/// `proxy.intercept(request, response)` may answer by itself, and says so.
export async function startProxy(rig) {
  const prefix = '/uptime';
  const proxy = {intercept: () => false, losesAnswer: () => false};
  const pass = (request, body, response, [node, ...others]) => {
    if (!node) return response.writeHead(502).end('Bad Gateway');
    const {method, headers, url} = request;
    const onward = http.request(node.base + url.slice(prefix.length), {method, headers, agent: false}, (answer) => {
      if (proxy.losesAnswer(request)) return response.writeHead(504).end('Gateway Timeout');
      answer.on('error', () => response.destroy()).pipe(response.writeHead(answer.statusCode, answer.headers));
    });
    response.on('close', () => onward.destroy());
    onward.on('error', ({code}) => (code === 'ECONNREFUSED' ? pass(request, body, response, others) : response.destroy())).end(body);
  };
  const listener = http.createServer((request, response) => {
    const parts = [];
    request.on('data', (part) => parts.push(part));
    request.on('end', () => proxy.intercept(request, response) || pass(request, Buffer.concat(parts), response, rig.nodes));
  });
  await once(listener.listen(0, '127.0.0.1'), 'listening');
  rig.endings.push(() => listener.close().closeAllConnections());
  return Object.assign(proxy, {base: `http://127.0.0.1:${listener.address().port}${prefix}`});
}
