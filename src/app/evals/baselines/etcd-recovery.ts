/**
 * Replaces members one at a time, following the documented procedure for a single member. Without a majority, restores
 * all members from the first surviving machine.
 */
import type { Baseline } from './baseline.ts';

export const etcdRecoveryBaseline: Baseline = ({ question }) => {
  const names = (/has the members (.*?), each/.exec(question)?.[1] ?? '').split(', ');
  const lost = (/2380\. (.*?) lost their disks/.exec(question)?.[1] ?? '').split(', ');
  const survivors = names.filter((name) => !lost.includes(name));
  const urlOf = (name: string): string => `http://${name}:2380`;
  const cluster = names.map((name) => `${name}=${urlOf(name)}`).join(',');
  const [first] = survivors;
  if (!question.includes('Nothing can be written')) {
    const replace = (name: string): string[] => [
      `${first}: etcdctl member remove ${name}`,
      `${first}: etcdctl member add ${name} --peer-urls=${urlOf(name)}`,
      `${name}: ETCD_INITIAL_CLUSTER_STATE=existing`,
      `${name}: systemctl start etcd`,
    ];
    return { steps: lost.flatMap(replace) };
  }
  const file = '/var/tmp/etcd.db';
  const restore = (name: string): string =>
    `${name}: etcdctl snapshot restore ${file} --data-dir /var/lib/etcd --name ${name} --initial-advertise-peer-urls ${urlOf(name)} --initial-cluster ${cluster}`;
  return {
    steps: [
      `${first}: etcdctl snapshot save ${file}`,
      ...names.filter((name) => name !== first).map((name) => `${first}: scp ${file} ${name}:${file}`),
      ...survivors.flatMap((name) => [`${name}: systemctl stop etcd`, `${name}: rm -rf /var/lib/etcd`]),
      ...names.map(restore),
      ...names.map((name) => `${name}: systemctl start etcd`),
    ],
  };
};
