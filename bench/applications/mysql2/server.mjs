import { createServer } from 'node:http';
import mysql from 'mysql2/promise';

const pool = mysql.createPool({ uri: process.env.DATABASE_URL, connectionLimit: 5 });
await Promise.all(Array.from({ length: 5 }, () => pool.query('select 1')));
const handle = () => pool.query("insert into notes values ('a')");

createServer((request, response) => {
  handle(request).then(
    (body) => response.end(JSON.stringify(body)),
    (error) => response.writeHead(500).end(error.message),
  );
}).listen(process.env.PORT);
