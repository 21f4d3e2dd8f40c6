# The bug is a 500 without a fault, which needs no check.
service: sh start.sh
postgres: org/springframework/session/jdbc/schema-postgresql.sql
env:
  SERVER_ADDRESS: 127.0.0.1
  SERVER_PORT: $PORT
  SPRING_DATASOURCE_URL: $JDBC_DATABASE_URL
  SPRING_DATASOURCE_USERNAME: $PGUSER
  SPRING_DATASOURCE_PASSWORD: $PGPASSWORD
  SPRING_SESSION_TIMEOUT: 30d
setup:
  - { post: /session/user/ann }
actions:
  - { post: /session/cart/$ACTOR, times: 2 }
finally:
  attribute is lost: select 'cart' from quorate.responses where ok except select attribute_name from spring_session_attributes
