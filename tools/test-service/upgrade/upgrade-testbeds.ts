/** Opens and closes the testbeds of an upgrade, which has one set for the replay and one for the schema of each version. */

import { FailureError } from '../../../src/kernel/failure.ts';
import {
  Inconclusive,
  type IsolatedTestbeds,
  type TestbedServices,
  type TestbedSpec,
} from '../../../src/kernel/services/testbed.ts';
import { rethrowWithField } from '../file/refused-command.ts';
import type { ServiceFile } from '../file/service-file-schema.ts';
import { explainError } from '../isolation.ts';

export class UpgradeTestbeds {
  readonly opened: IsolatedTestbeds[] = [];
  private readonly services: TestbedServices;
  private readonly file: ServiceFile;
  private isClosed = false;

  constructor(services: TestbedServices, file: ServiceFile) {
    this.services = services;
    this.file = file;
  }

  async using<Result>(spec: TestbedSpec, use: (testbeds: IsolatedTestbeds) => Promise<Result>): Promise<Result> {
    const testbeds = await this.services
      .openTestbeds(spec)
      .catch((error: unknown) => rethrowWithField(error, this.file));
    this.opened.push(testbeds);
    try {
      if (this.isClosed) throw new Inconclusive('search/stopped', 'The test was stopped.');
      return await use(testbeds);
    } catch (error) {
      throw explainError(error, testbeds);
    } finally {
      testbeds.close();
    }
  }

  usedFiles(): readonly string[] | undefined {
    const lists = this.opened.map((each) => each.usedFiles());
    return lists.every((list) => list !== undefined) ? lists.flat() : undefined;
  }

  close(): void {
    this.isClosed = true;
    for (const testbeds of this.opened) testbeds.close();
  }
}

export function blameOldVersion(error: unknown): never {
  if (!(error instanceof FailureError)) throw error;
  throw new FailureError({
    ...error.failure,
    message: `${error.failure.message} (in the old version)`,
    // The remedy for a missing extension or platform object applies to both versions.
    nextStep:
      error.failure.path === 'field postgres'
        ? error.failure.nextStep
        : 'The commands and the setup must work in both versions. A revision has only its committed files, so build the others with upgrade: { install: COMMAND }.',
  });
}
