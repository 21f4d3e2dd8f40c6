import worker from 'graphile-worker';

async function welcome() {
  for (const path of ['/welcome', '/tips']) await fetch(process.env.MAIL_URL + path, { method: 'POST' });
}

if (process.argv[2] === 'add') await worker.quickAddJob({}, 'welcome', {});
else await worker.run({ taskList: { welcome } });
