/**
 * Makes one connection behave as if its server had become a replica. A write is replaced by an unknown command, which also
 * aborts its MULTI. A script runs in its read-only form, so it fails at its first write.
 */
import { readResp, writeCommand } from '../../../../kernel/resp.ts';
import type { StandbyFilter } from '../../proxy/protocol.ts';
import { type CommandTable, listOf, textOf } from './commands.ts';

const UNKNOWN_COMMAND = writeCommand(['WRITE_RO']);
const SCRIPT_CALL = /^(\*\d+\r\n)\$\d+\r\n(EVAL|EVALSHA|FCALL)\r\n/i;
const REJECTION =
  /^-ERR (?:unknown command .\w+_RO\b|.*Write commands are not allowed from read-only scripts|Can not execute a script with write flag).*/gm;
const READONLY = "-READONLY You can't write against a read only replica.";
const PRIMARY_ROLE = /^\*3\r\n\$6\r\nmaster\r\n:.*/s;
const REPLICA_ROLE = '*5\r\n$5\r\nslave\r\n$9\r\n127.0.0.1\r\n:6379\r\n$9\r\nconnected\r\n:0\r\n';
const PRIMARY_INFO = /^([$=])(\d+)(\r\n.*# Replication\r\nrole:)master/s;

export function redisStandby(commands: CommandTable): StandbyFilter {
  return {
    send({ bytes }) {
      if (commands.isWrite(listOf(readResp(bytes)?.value).map(textOf))) return UNKNOWN_COMMAND;
      const text = bytes
        .toString('latin1')
        .replace(SCRIPT_CALL, (_, count: string, name: string) => `${count}$${name.length + 3}\r\n${name}_RO\r\n`);
      return Buffer.from(text, 'latin1');
    },
    receive(bytes) {
      const length = readResp(bytes)?.end;
      if (length === undefined) return undefined;
      const text = bytes
        .toString('latin1', 0, length)
        .replace(REJECTION, READONLY)
        .replace(PRIMARY_ROLE, () => REPLICA_ROLE)
        .replace(
          PRIMARY_INFO,
          (_, type: string, size: string, start: string) => `${type}${Number(size) - 1}${start}slave`,
        );
      return { length, toClient: Buffer.from(text, 'latin1') };
    },
  };
}
