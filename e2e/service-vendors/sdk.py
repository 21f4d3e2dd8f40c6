"""Charges with the official SDK, and refunds the charge when its verified webhook arrives."""
import os
from http.server import BaseHTTPRequestHandler, HTTPServer

import stripe

stripe.api_key = os.environ["STRIPE_SECRET_KEY"]


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        if self.path == "/pay":
            stripe.PaymentIntent.create(amount=500, currency="usd", payment_method="pm_card_visa", confirm=True)
        else:
            body = self.rfile.read(int(self.headers["Content-Length"]))
            event = stripe.Webhook.construct_event(body, self.headers["Stripe-Signature"], os.environ["STRIPE_WEBHOOK_SECRET"])
            stripe.Refund.create(payment_intent=event.data.object.id)
        self.send_response(204)
        self.end_headers()


HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
