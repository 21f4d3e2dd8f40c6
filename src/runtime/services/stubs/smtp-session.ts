/**
 * The server's side of SMTP (RFC 5321), with STARTTLS and any credentials. Only the end of a message is a round trip.
 * The smtp-server package is unsuitable, because it delays each greeting in real time.
 */
import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import PostalMime from 'postal-mime';
import { MailAuthDeclined } from '../../../kernel/services/mail-auth-declined.ts';
import { holdCall, type StubEndpoint } from './held-call.ts';
import { awaitChunks } from './stub-server.ts';

const OK = '250 OK';
const AUTHENTICATED = '235 Authenticated';

export class SmtpSession {
  private readonly endpoint: StubEndpoint;
  private readonly startTls: (socket: Socket) => Socket;
  private readonly auth: boolean | undefined;
  private socket: Socket;
  private lastLine = '';
  private unread = '';
  private envelope = { from: '', to: [] as string[] };
  /** The replies to the next lines of an AUTH exchange. */
  private challenges: string[] = [];
  /** Present between DATA and the end of the message. */
  private data: { readonly lines: string[]; readonly stopWaiting: () => void } | undefined;

  constructor(endpoint: StubEndpoint, socket: Socket, startTls: (socket: Socket) => Socket, auth?: boolean) {
    this.auth = auth;
    this.endpoint = endpoint;
    this.socket = socket;
    this.startTls = startTls;
  }

  start(): void {
    this.read();
    this.reply('220 quorate ESMTP');
  }

  private read(): void {
    this.socket.on('data', (bytes: Buffer) => {
      const lines = (this.unread + bytes.toString('latin1')).split('\r\n');
      this.unread = lines.pop() ?? '';
      for (const line of lines) this.onLine(line);
    });
    this.socket.on('end', () => {
      if (this.auth === undefined && /^EHLO /i.test(this.lastLine))
        this.endpoint.activity.track(Promise.reject(new MailAuthDeclined(this.endpoint.stub)));
    });
  }

  private onLine(line: string): void {
    const { data } = this;
    this.lastLine = data === undefined ? line : '';
    if (data !== undefined && line !== '.') data.lines.push(line.replace(/^\./, ''));
    else if (data !== undefined) {
      this.data = undefined;
      data.stopWaiting();
      this.endpoint.activity.track(this.hold(Buffer.from(data.lines.join('\r\n'), 'latin1')));
    } else if (/^QUIT$/i.test(line)) this.socket.end('221 Bye\r\n');
    else if (/^STARTTLS$/i.test(line)) {
      this.reply('220 Ready');
      this.socket = this.startTls(this.socket);
      this.read();
    } else this.reply(this.challenges.shift() ?? this.execute(Buffer.from(line, 'latin1').toString()));
  }

  private execute(line: string): string {
    const [command, mechanism, initialResponse] = line.toUpperCase().split(' ');
    const address = /:\s*<?([^>\s]*)/.exec(line)?.[1] ?? '';
    switch (command ?? '') {
      case 'EHLO':
        return `250-quorate\r\n${this.socket instanceof TLSSocket ? '' : '250-STARTTLS\r\n'}250-8BITMIME\r\n${this.auth === false ? '250 SMTPUTF8' : '250-SMTPUTF8\r\n250 AUTH PLAIN LOGIN'}`;
      case 'AUTH': {
        const prompts = mechanism === 'LOGIN' ? ['Username:', 'Password:'] : [''];
        this.challenges = [...prompts.slice(initialResponse ? 1 : 0).map((each) => `334 ${btoa(each)}`), AUTHENTICATED];
        return this.challenges.shift() ?? AUTHENTICATED;
      }
      case 'MAIL':
      case 'RSET':
        this.envelope = { from: address, to: [] };
        return OK;
      case 'RCPT':
        this.envelope.to.push(address);
        return OK;
      case 'DATA':
        if (this.envelope.to.length === 0) return '503 No recipients';
        this.data = { lines: [], stopWaiting: awaitChunks(this.socket, this.endpoint.activity) };
        return '354 End with <CRLF>.<CRLF>';
      case 'HELO':
      case 'NOOP':
        return OK;
      default:
        return '502 Command not implemented';
    }
  }

  private async hold(message: Buffer): Promise<void> {
    const { from, to } = this.envelope;
    const { headers, subject = null, text = null, html = null } = await PostalMime.parse(message);
    const request = {
      method: 'MAIL',
      path: '',
      headers: Object.fromEntries(headers.map(({ key, value }) => [key, value])),
      body: JSON.stringify({ to: to.join(', '), subject, from, text, html }),
    };
    holdCall(this.endpoint, request, {
      socket: this.socket,
      injectedError: { status: 451, headers: {}, body: 'injected by quorate' },
      respond: ({ status, body }) => this.reply(`${status} ${body}`),
    });
  }

  private reply(text: string): void {
    this.socket.write(`${text}\r\n`);
  }
}
