// Charges with the official SDK, and refunds the charge when its verified webhook arrives.
package main

import (
	"io"
	"net/http"
	"os"

	"github.com/stripe/stripe-go/v82"
	"github.com/stripe/stripe-go/v82/paymentintent"
	"github.com/stripe/stripe-go/v82/refund"
	"github.com/stripe/stripe-go/v82/webhook"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func main() {
	stripe.Key = os.Getenv("STRIPE_SECRET_KEY")
	http.HandleFunc("/pay", func(http.ResponseWriter, *http.Request) {
		must(paymentintent.New(&stripe.PaymentIntentParams{
			Amount: stripe.Int64(500), Currency: stripe.String("usd"),
			PaymentMethod: stripe.String("pm_card_visa"), Confirm: stripe.Bool(true),
		}))
	})
	http.HandleFunc("/webhook", func(_ http.ResponseWriter, r *http.Request) {
		event := must(webhook.ConstructEvent(must(io.ReadAll(r.Body)), r.Header.Get("Stripe-Signature"), os.Getenv("STRIPE_WEBHOOK_SECRET")))
		must(refund.New(&stripe.RefundParams{PaymentIntent: stripe.String(event.GetObjectValue("id"))}))
	})
	panic(http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), nil))
}
