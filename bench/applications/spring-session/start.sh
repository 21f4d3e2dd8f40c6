# The plugin starts only code of the project, which it cannot recognize in a class path.
exec java -XX:TieredStopAtLevel=1 -cp 'target/classes:target/dependency/*' shop.Shop
