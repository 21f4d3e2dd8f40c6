// An import starts more transactions than the pool has connections, and then records how many of them failed.
const { createServer } = require('node:http');
const { PrismaPg } = require('@prisma/adapter-pg');
const { PrismaClient } = require('@prisma/client');

const prisma = new PrismaClient({ adapter: new PrismaPg({ connectionString: process.env.DATABASE_URL, max: 1 }) });
const saveItem = (id) => prisma.$transaction((tx) => tx.items.createMany({ data: [{ id }], skipDuplicates: true }));

async function runImport(id) {
  const results = await Promise.allSettled(['lamp', 'mug'].map(saveItem));
  const failed = results.filter(({ status }) => status === 'rejected').length;
  await prisma.imports.upsert({ where: { id }, create: { id, failed }, update: { failed } });
}

createServer(({ url }, response) => {
  runImport(url).then(
    () => response.end(),
    (error) => response.writeHead(500).end(error.message),
  );
}).listen(process.env.PORT, '127.0.0.1');
