// A webhook in a thread of its own. It counts requests.
import { createServer } from 'node:http';
import { parentPort, workerData } from 'node:worker_threads';

const server = createServer((_request, response) => {
  Atomics.add(workerData as Int32Array, 0, 1);
  response.writeHead(204).end();
}).listen(0, '127.0.0.1', () => parentPort?.postMessage(server.address()));
