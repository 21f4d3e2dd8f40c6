// Prints the server parameters and the replica set configuration of a new member, with their defaults.
const printAll = (prefix, values) => {
  for (const [name, value] of Object.entries(values)) {
    const isScalar = Object(value) !== value || value._bsontype === 'Long';
    const isLocal = /^(?:host|saslHostName)$|Path$/.test(name);
    print(`${prefix}${name}\t${isScalar && !isLocal ? (value ?? '') : ''}`);
  }
};
rs.initiate();
while (!db.hello().isWritablePrimary) sleep(100);
const parameters = db.adminCommand({ getParameter: '*' });
for (const field of ['ok', '$clusterTime', 'operationTime']) delete parameters[field];
printAll('', parameters);
const { members, settings, ...set } = rs.conf();
printAll('', set);
printAll('members.0.', members[0]);
printAll('settings.', settings);
// The server does not list the arguments of a command: https://www.mongodb.com/docs/manual/reference/command/replSetStepDown/
printAll('', { replSetStepDown: 60, stepDownSecs: 60, secondaryCatchUpPeriodSecs: 10, force: false });
