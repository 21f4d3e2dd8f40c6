service: node node_modules/parse-server/bin/parse-server --appId app --masterKey master --databaseURI $MONGODB_URL --port $PORT --host 127.0.0.1 --allowClientClassCreation true --logsFolder null
mongodb: true
