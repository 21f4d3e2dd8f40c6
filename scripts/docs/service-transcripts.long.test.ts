import { testTranscripts } from './transcripts.ts';

await testTranscripts({ ofServices: true });
