package main

import (
	"context"
	"errors"
	"log"
	"net/http"
	"os"
	"time"

	"github.com/hibiken/asynq"
)

func main() {
	redis := asynq.RedisClientOpt{Addr: os.Getenv("REDIS_HOST") + ":" + os.Getenv("REDIS_PORT")}
	if len(os.Args) > 1 {
		log.Fatal(asynq.NewServer(redis, asynq.Config{Concurrency: 2}).Run(asynq.HandlerFunc(notify)))
	}
	client := asynq.NewClient(redis)
	http.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		task := asynq.NewTask("notify", []byte(r.URL.Path))
		if _, err := client.Enqueue(task, asynq.Timeout(time.Minute)); err != nil {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	})
	log.Fatal(http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), nil))
}

func notify(ctx context.Context, task *asynq.Task) error {
	request, _ := http.NewRequestWithContext(ctx, "POST", os.Getenv("MAIL_URL")+"/send", nil)
	request.Header.Set("Idempotency-Key", string(task.Payload()))
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return errors.New(response.Status)
	}
	return nil
}
