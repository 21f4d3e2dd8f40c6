// biome-ignore lint/style/noDefaultExport: quorate loads the default export of a check.
export default function check({ redis }) {
  if (redis.some(({ key }) => key === 'pending')) return 'the job was not finished';
  return redis.filter(({ key, value }) => key === 'starts' && value !== '1');
}
