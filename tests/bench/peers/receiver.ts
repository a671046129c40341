// A webhook in a thread of its own. It counts requests, and never answers those to /dead.
import { createServer } from 'node:http';
import { parentPort, workerData } from 'node:worker_threads';

const server = createServer((request, response) => {
  if (request.url === '/dead') return;
  Atomics.add(workerData as Int32Array, 0, 1);
  response.writeHead(204).end();
}).listen(0, '127.0.0.1', () => parentPort?.postMessage(server.address()));
