/** Every supported library and proxy. */
import { AWS_CONFIG, AWS_SDK_JS, BOTO3 } from './aws-sdk.ts';
import { AXIOS_RETRY } from './axios-retry.ts';
import { BACKON } from './backon.ts';
import { BULLMQ } from './bullmq.ts';
import { CELERY } from './celery.ts';
import { CENKALTI_BACKOFF } from './cenkalti-backoff.ts';
import { COCKATIEL } from './cockatiel.ts';
import { DOTNET_HTTP_RESILIENCE } from './dotnet-http-resilience.ts';
import { ENVOY } from './envoy.ts';
import { GATEWAY_API } from './gateway-api.ts';
import { GO_RETRYABLEHTTP } from './go-retryablehttp.ts';
import { GOT } from './got.ts';
import { GRPC } from './grpc.ts';
import { HTTPX } from './httpx.ts';
import { IOREDIS } from './ioredis.ts';
import { ISTIO } from './istio.ts';
import { KAFKA_PRODUCER } from './kafka-producer.ts';
import { KUBERNETES_JOB } from './kubernetes-job.ts';
import { NGINX } from './nginx.ts';
import { P_RETRY } from './p-retry.ts';
import { POLLY } from './polly.ts';
import { RESILIENCE4J } from './resilience4j.ts';
import { SPRING_FRAMEWORK } from './spring-framework.ts';
import { SPRING_RETRY } from './spring-retry.ts';
import { STAMINA } from './stamina.ts';
import { STEP_FUNCTIONS } from './step-functions.ts';
import { TANSTACK_QUERY } from './tanstack-query.ts';
import type { RetryTarget } from './target.ts';
import { TEMPORAL, TEMPORAL_GO, TEMPORAL_JAVA, TEMPORAL_PYTHON } from './temporal.ts';
import { TENACITY } from './tenacity.ts';
import { TOWER } from './tower.ts';
import { UNDICI } from './undici.ts';
import { URLLIB3 } from './urllib3.ts';

export const RETRY_TARGETS: readonly RetryTarget[] = [
  GRPC,
  ENVOY,
  ISTIO,
  NGINX,
  GATEWAY_API,
  AWS_SDK_JS,
  BOTO3,
  AWS_CONFIG,
  RESILIENCE4J,
  SPRING_FRAMEWORK,
  SPRING_RETRY,
  POLLY,
  DOTNET_HTTP_RESILIENCE,
  CENKALTI_BACKOFF,
  GO_RETRYABLEHTTP,
  TENACITY,
  HTTPX,
  URLLIB3,
  STAMINA,
  CELERY,
  BACKON,
  TOWER,
  P_RETRY,
  GOT,
  AXIOS_RETRY,
  COCKATIEL,
  UNDICI,
  TANSTACK_QUERY,
  IOREDIS,
  BULLMQ,
  TEMPORAL,
  TEMPORAL_GO,
  TEMPORAL_JAVA,
  TEMPORAL_PYTHON,
  KAFKA_PRODUCER,
  STEP_FUNCTIONS,
  KUBERNETES_JOB,
];
