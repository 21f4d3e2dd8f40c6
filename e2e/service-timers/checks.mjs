export default function check({ redis }) {
  if (redis.some(({ key }) => key === 'pending')) return 'the job was not finished';
  return redis.filter(({ key, value }) => key === 'starts' && value !== '1');
}
