process.env.VENDURE_DISABLE_TELEMETRY = 'true';
const v = require('@vendure/core');
const isSeed = process.argv[2] === 'seed';
const config = {
  apiOptions: { hostname: '127.0.0.1', port: Number(process.env.PORT) },
  authOptions: { tokenMethod: ['cookie', 'bearer'], cookieOptions: { secret: 'test' } },
  dbConnectionOptions: { type: 'postgres', url: process.env.DATABASE_URL, synchronize: isSeed },
  paymentOptions: { paymentMethodHandlers: [v.dummyPaymentHandler] },
  plugins: process.env.HAS_WORKER ? [v.DefaultJobQueuePlugin.init({}), v.DefaultSearchPlugin.init({})] : [],
  logger: new v.DefaultLogger({ level: v.LogLevel.Warn }),
};
if (process.env.NO_PROCESS_CACHE) config.authOptions.sessionCacheStrategy = new v.NoopSessionCacheStrategy();
const named = (name) => [{ languageCode: 'en', name, slug: name, description: '' }];
async function seed({ app }) {
  await app.get(v.Populator).populateInitialData({
    defaultLanguage: 'en',
    defaultZone: 'EU',
    countries: [{ name: 'Austria', code: 'AT', zone: 'EU' }],
    collections: [],
    taxRates: [{ name: 'Standard', percentage: 20 }],
    shippingMethods: [{ name: 'Post', price: 500 }],
    paymentMethods: [
      {
        name: 'card',
        handler: { code: v.dummyPaymentHandler.code, arguments: [{ name: 'automaticSettle', value: 'true' }] },
      },
    ],
  });
  const ctx = await app.get(v.RequestContextService).create({ apiType: 'admin' });
  const product = await app.get(v.ProductService).create(ctx, { translations: named('mug') });
  await app
    .get(v.ProductVariantService)
    .create(ctx, [{ productId: product.id, sku: 'mug', price: 1000, stockOnHand: 10, translations: named('mug') }]);
  await app.get(v.PromotionService).createPromotion(ctx, {
    enabled: true,
    couponCode: 'ONCE',
    usageLimit: 1,
    conditions: [],
    translations: named('once'),
    actions: [{ code: 'order_percentage_discount', arguments: [{ name: 'discount', value: '50' }] }],
  });
  process.exit(0);
}
if (process.argv[2] === 'worker') v.bootstrapWorker(config).then((worker) => worker.startJobQueue());
else v.bootstrap(config).then((app) => isSeed && seed({ app }));
