// Applies a folder with golang-migrate or goose: main TOOL STORE ADDRESS FOLDER.
// It makes the calls of their `up` commands, without the drivers for other databases.
package main

import (
	"database/sql"
	"errors"
	"log"
	"os"

	"github.com/golang-migrate/migrate/v4"
	_ "github.com/golang-migrate/migrate/v4/database/postgres"
	_ "github.com/golang-migrate/migrate/v4/database/sqlite3"
	_ "github.com/golang-migrate/migrate/v4/source/file"
	_ "github.com/jackc/pgx/v5/stdlib"
	"github.com/pressly/goose/v3"
)

func main() {
	apply := map[string]func(store, address, folder string) error{"golang-migrate": runMigrate, "goose": runGoose}
	if err := apply[os.Args[1]](os.Args[2], os.Args[3], os.Args[4]); err != nil && !errors.Is(err, migrate.ErrNoChange) {
		log.Fatal(err)
	}
}

func runMigrate(store, address, folder string) error {
	if store == "sqlite" {
		address = "sqlite3://" + address
	}
	migrator, err := migrate.New("file://"+folder, address)
	if err != nil {
		return err
	}
	return migrator.Up()
}

func runGoose(store, address, folder string) error {
	driver := map[string]string{"postgres": "pgx", "sqlite": "sqlite3"}[store]
	if err := goose.SetDialect(driver); err != nil {
		return err
	}
	database, err := sql.Open(driver, address)
	if err != nil {
		return err
	}
	return goose.Up(database, folder)
}
