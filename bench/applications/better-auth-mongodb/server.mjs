import { createServer } from 'node:http';
import { betterAuth } from 'better-auth';
import { mongodbAdapter } from 'better-auth/adapters/mongodb';
import { toNodeHandler } from 'better-auth/node';
import { magicLink } from 'better-auth/plugins/magic-link';
import { MongoClient } from 'mongodb';

const client = await MongoClient.connect(process.env.MONGODB_URL);
const sendMagicLink = ({ email, token }) =>
  fetch(`${process.env.MAIL_URL}/send`, { method: 'POST', body: JSON.stringify({ email, token }) });
const options = {
  database: mongodbAdapter(client.db(), { client }),
  baseURL: process.env.SERVICE_URL,
  secret: 'only-for-this-test-0123456789-abcdefghij',
  trustedOrigins: ['http://app.test'],
  telemetry: { enabled: false },
  emailAndPassword: { enabled: true, autoSignIn: false },
  plugins: [magicLink({ sendMagicLink })],
};
createServer(toNodeHandler(betterAuth(options))).listen(process.env.PORT, '127.0.0.1');
