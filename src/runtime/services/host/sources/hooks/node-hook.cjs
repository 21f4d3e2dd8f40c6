/**
 * Loaded with --require. Logs the application's frames of each call of a driver, in the format of source-tracer.ts.
 * Stack traces end at thenables, callbacks and calls without `await`, so each continuation remembers the frames that led to it.
 */
'use strict';
const { createHook, executionAsyncResource } = require('node:async_hooks');
const { existsSync, openSync, writeSync } = require('node:fs');
const { Agent } = require('node:http');
const Module = require('node:module');
const { fileURLToPath } = require('node:url');

const FRAMES_MAX = 80;
const LOGGED_FRAMES_MAX = 24;
/** A process that calls no driver must also notice the end of tracing. */
const PROMISES_PER_CHECK = 100;
/** This file exists until the schedule begins. A framework creates too many promises at startup to trace them. */
const STARTUP_MARKER = `${__dirname}/starting`;
/** A socket outlives its creator, so its events continue no call. */
const CONTINUATIONS = new Set(['PROMISE', 'TickObject', 'Microtask', 'Immediate', 'Timeout']);
/** The project itself may lie in a folder of packages, as an installed example does. */
const PROJECT = process.cwd();
/** A pool runs a query that was logged when the application passed it in. */
const POOL = /\/(?:pg-pool\/index|mysql2\/lib\/(?:base\/)?pool)\.js$/;

/** The methods to wrap by file, and the function that describes a call. */
const DRIVERS = [
  [/\/(?:pg\/lib\/client|pg-pool\/index)\.js$/, ['query'], (query) => query.text ?? query],
  [/\/mysql2\/lib\/(?:base\/)?(?:connection|pool)\.js$/, ['query', 'execute'], (query) => query.sql ?? query],
  [
    /\/ioredis\/built\/(?:Redis|redis\/index)\.js$/,
    ['sendCommand'],
    (call) => isNew(call) && words([call.name, ...call.args]),
  ],
  [/\/@redis\/client\/dist\/lib\/client\/commands-queue\.js$/, ['addCommand'], words],
  [/\/mongodb\/lib\/cmap\/connection\.js$/, ['command'], (_namespace, command) => mongoCommand(command)],
];

/** These take a callback, but send no statement. */
const CONNECT_METHODS = ['connect', 'getConnection'];

const origins = new WeakMap();
const seen = new WeakSet();
/** The callback of a driver that is running. */
let callback;
let logFile;
let isStarting = true;
let promises = 0;
let hook;

if (process.env.SOURCE_TRACE_LOG && !process.versions.bun) install();

function install() {
  hook = createHook({ init: onResource }).enable();
  const { load } = Module.prototype;
  Module.prototype.load = function (file, ...rest) {
    const result = load.call(this, file, ...rest);
    const [, methods, describe] = DRIVERS.find(([pattern]) => pattern.test(file)) ?? [];
    if (methods === undefined) return result;
    const { prototype } =
      [this.exports.default, this.exports, this.exports.Connection].find((each) => typeof each === 'function') ?? {};
    for (const name of methods) observe(prototype, name, (_, ...args) => logCall(describe(...args)));
    for (const name of CONNECT_METHODS) observe(prototype, name, () => {});
    return result;
  };
  observe(Agent.prototype, 'addRequest', (_, request) => logRequest(request));
  observe(globalThis, 'fetch', (_, input, options) =>
    logRequest({ method: options?.method ?? input.method ?? 'GET', path: new URL(input.url ?? input).pathname }),
  );
}

function onResource(_id, type, _trigger, resource) {
  if (!CONTINUATIONS.has(type)) return;
  quietly(() => {
    isStarting &&= existsSync(STARTUP_MARKER);
    if (isStarting || (++promises % PROMISES_PER_CHECK === 0 && !isTracing())) return;
    origins.set(resource, originOf(callSites()));
    // postgres.js is an ES module, which cannot be wrapped as it loads, but its queries are promises.
    const prototype = Object.getPrototypeOf(resource);
    if (prototype.constructor.name === 'Query' && isNew(prototype))
      observe(prototype, 'handle', (query) => isNew(query) && log(query.strings.join('?'), origins.get(query)));
  });
}

function observe(prototype, name, onCall) {
  if (!prototype || !Object.hasOwn(prototype, name)) return;
  prototype[name] = new Proxy(prototype[name], {
    apply: (method, self, args) => {
      quietly(() => {
        if (hook && isCallback(args.at(-1))) args[args.length - 1] = withOrigin(args.at(-1));
        onCall(self, ...args);
      });
      return Reflect.apply(method, self, args);
    },
  });
}

/** MongoDB's driver passes a class as its last argument. The prototype of a class is read-only. */
function isCallback(value) {
  return typeof value === 'function' && Object.getOwnPropertyDescriptor(value, 'prototype')?.writable !== false;
}

/** A pool may run the callback on the stack of another request, which has released its connection. */
function withOrigin(original) {
  const origin = originOf(callSites());
  return function resumeCall(...args) {
    const outer = callback;
    callback = { origin };
    try {
      return Reflect.apply(original, this, args);
    } finally {
      callback = outer;
    }
  };
}

function logRequest({ method, path }) {
  logCall(`${method} ${path.split('?')[0]}`);
}

function logCall(call) {
  if (!isTracing()) return;
  const sites = callSites();
  if (call && !POOL.test(sites.find((site) => site.getFileName() !== __filename)?.getFileName()))
    log(call, originOf(sites), sites.filter(isInPackage));
}

function isTracing() {
  if (hook && !existsSync(process.env.SOURCE_TRACE_LOG)) {
    hook.disable();
    hook = undefined;
  }
  return hook !== undefined;
}

function log(call, sites = [], packageSites = []) {
  if (!isTracing()) return;
  const frames = sites.map((site) => locate(site) ?? {});
  const packages = packageSites.map((site) => ({ file: toPath(site.getFileName()), line: site.getLineNumber() }));
  logFile ??= openSync(process.env.SOURCE_TRACE_LOG, 'a');
  writeSync(logFile, `${JSON.stringify({ call, frames, packages })}\n`);
}

function callSites() {
  const { stackTraceLimit } = Error;
  const prepareStackTrace = Reflect.get(Error, 'prepareStackTrace');
  try {
    Error.prepareStackTrace = (_, sites) => sites;
    Error.stackTraceLimit = FRAMES_MAX;
    const holder = {};
    Error.captureStackTrace(holder, callSites);
    return holder.stack;
  } finally {
    Error.prepareStackTrace = prepareStackTrace;
    Error.stackTraceLimit = stackTraceLimit;
  }
}

/** Returns the innermost frame of the application, and its callers. */
function originOf(sites) {
  const end = callback ? sites.findIndex((site) => site.getFunctionName() === 'resumeCall') : -1;
  const own = (end < 0 ? sites : sites.slice(0, end)).filter(isOwn).slice(0, LOGGED_FRAMES_MAX);
  if (own.length > 0 && !own[0].isAsync()) return own;
  if (callback) return end < 0 ? undefined : callback.origin;
  const isTruncated = sites.length === FRAMES_MAX && !sites.at(-1).isAsync();
  return isTruncated ? undefined : origins.get(executionAsyncResource());
}

function isOwn(site) {
  const file = site.getFileName();
  return Boolean(file) && !file.startsWith('node:') && file !== __filename && !isInPackage(site);
}

function isInPackage(site) {
  return site.getFileName()?.replace(`${PROJECT}/`, '/').includes('/node_modules/');
}

/**
 * A loader that compiles in memory registers source maps (tsx), or formats stack traces itself (ts-node). Any other frame
 * keeps its column, with which the tracer looks it up in the map on disk.
 */
function locate(site) {
  const name = site.getFileName();
  const own = { file: toPath(name), line: site.getLineNumber(), column: site.getColumnNumber() - 1 };
  const { originalSource, originalLine } = Module.findSourceMap(name)?.findEntry(own.line - 1, own.column) ?? {};
  // Node.js does not resolve the relative sources of a map with sections.
  if (/^(?:file:)?\//.test(originalSource)) return { file: toPath(originalSource), line: originalLine + 1 };
  const formatted = Error.prepareStackTrace?.(new Error('location'), [site]);
  const [, file, line] = /[( ]((?:file:)?\/.*):(\d+):\d+\)?$/.exec(formatted) ?? [];
  if (!file) return /\.[cm]?tsx?$/.test(name) ? undefined : own;
  return toPath(file) === own.file && Number(line) === own.line ? own : { file: toPath(file), line: Number(line) };
}

function toPath(name) {
  return name.startsWith('file:') ? fileURLToPath(name) : name;
}

function words(command) {
  return command.slice(0, 4).map((word) => String(word).slice(0, 300));
}

/** The text of a MongoDB statement has the command, its collection, and then its other fields. */
function mongoCommand(command) {
  const [name] = Object.keys(command);
  const collection = command.collection ?? command[name];
  return `${name} ${typeof collection === 'string' ? collection : ''} {?`;
}

function isNew(object) {
  return !seen.has(object) && Boolean(seen.add(object));
}

function quietly(trace) {
  try {
    trace();
  } catch {
    // An unknown version of a driver costs a location, and must not affect the application.
  }
}
