/** Runs one search for model-checking.ts. Takes the search as a JSON argument and prints its cost as JSON. */
import { type OurSearch, searchWithOurs } from './model-checking-cases.ts';

const [text = ''] = process.argv.slice(2);
process.stdout.write(`${JSON.stringify(searchWithOurs(JSON.parse(text) as OurSearch))}\n`);
