# Istio 1.27 or later
apiVersion: networking.istio.io/v1
kind: VirtualService
metadata:
  name: get-a-retries
spec:
  hosts: [get-a]
  http:
    - match:
        - method: { exact: GET }
          uri: { exact: /a }
      route:
        - destination:
            host: get-a
      retries:
        attempts: 4
        retryOn: "connect-failure,refused-stream,unavailable,reset,resource-exhausted,cancelled,429,503"
        backoff: 0.05s
    # Other requests keep the defaults of the mesh
    - route:
        - destination:
            host: get-a
