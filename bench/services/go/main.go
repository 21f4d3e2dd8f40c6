// Payouts. Workers lease a pending payout, send it to a bank, and record it in a ledger.
package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"log"
	"net/http"
	"os"
	"time"

	"gorm.io/driver/postgres"
	"gorm.io/gorm"
	"gorm.io/gorm/clause"
)

type Payout struct {
	ID          string
	Amount      int
	Status      string
	Attempt     int
	LeasedUntil time.Time
}

type LedgerEntry struct {
	ID       uint
	PayoutID string
	Amount   int
}

var (
	bug    = os.Getenv("BUG")
	lease  = envDuration("LEASE_MS", 30*time.Second)
	poll   = envDuration("POLL_MS", time.Second)
	client = http.Client{Timeout: 10 * time.Second}
	db     *gorm.DB
)

func main() {
	var err error
	if db, err = gorm.Open(postgres.Open(os.Getenv("DATABASE_URL"))); err != nil {
		log.Fatal(err)
	}
	switch os.Args[1] {
	case "migrate":
		err = db.AutoMigrate(&Payout{}, &LedgerEntry{})
	case "serve":
		http.HandleFunc("PUT /payouts/{id}", createPayout)
		err = http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), nil)
	case "work":
		for range time.Tick(poll) {
			if err := payNext(); err != nil {
				log.Print(err)
			}
		}
	}
	if err != nil {
		log.Fatal(err)
	}
}

func createPayout(w http.ResponseWriter, r *http.Request) {
	var body struct{ Amount int }
	if err := json.NewDecoder(r.Body).Decode(&body); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	payout := Payout{ID: r.PathValue("id"), Amount: body.Amount, Status: "pending"}
	if err := db.Clauses(clause.OnConflict{DoNothing: true}).Create(&payout).Error; err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	w.WriteHeader(http.StatusAccepted)
}

func payNext() error {
	payout, err := claim()
	if err != nil || payout.ID == "" {
		return err
	}
	if err = transfer(payout); err == nil {
		err = complete(payout)
	}
	if err != nil {
		// Releasing the payout lets a retry start before the lease expires.
		db.Model(&payout).Where("status = 'sending' and attempt = ?", payout.Attempt).Update("status", "pending")
	}
	return err
}

func claim() (payout Payout, err error) {
	err = db.Transaction(func(tx *gorm.DB) error {
		due := tx.Clauses(clause.Locking{Strength: "UPDATE", Options: "SKIP LOCKED"}).Where("status = 'pending'")
		if bug != "lease-never-expires" {
			due = due.Or("status = 'sending' and leased_until < ?", time.Now())
		}
		if found := due.Order("id").Limit(1).Find(&payout); found.Error != nil || found.RowsAffected == 0 {
			return found.Error
		}
		payout.Status, payout.LeasedUntil = "sending", time.Now().Add(lease)
		payout.Attempt++
		return tx.Save(&payout).Error
	})
	return payout, err
}

func transfer(payout Payout) error {
	body, _ := json.Marshal(map[string]any{"payout": payout.ID, "amount": payout.Amount})
	request, err := http.NewRequest(http.MethodPost, os.Getenv("BANK_URL")+"/transfers", bytes.NewReader(body))
	if err != nil {
		return err
	}
	key := payout.ID
	if bug == "key-per-attempt" {
		key = fmt.Sprintf("%s-%d", payout.ID, payout.Attempt)
	}
	request.Header.Set("Idempotency-Key", key)
	request.Header.Set("Content-Type", "application/json")
	response, err := client.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("the bank returned %s", response.Status)
	}
	return nil
}

func complete(payout Payout) error {
	return db.Transaction(func(tx *gorm.DB) error {
		owned := tx.Model(&payout)
		if bug != "no-fencing" {
			owned = owned.Where("attempt = ?", payout.Attempt)
		}
		if updated := owned.Update("status", "paid"); updated.Error != nil || updated.RowsAffected == 0 {
			return updated.Error
		}
		return tx.Create(&LedgerEntry{PayoutID: payout.ID, Amount: payout.Amount}).Error
	})
}

func envDuration(name string, fallback time.Duration) time.Duration {
	if duration, err := time.ParseDuration(os.Getenv(name) + "ms"); err == nil {
		return duration
	}
	return fallback
}
