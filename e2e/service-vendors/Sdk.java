import com.stripe.Stripe;
import com.stripe.exception.StripeException;
import com.stripe.model.PaymentIntent;
import com.stripe.model.Refund;
import com.stripe.net.Webhook;
import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.util.Map;

/** Charges with the official SDK, and refunds the charge when its verified webhook arrives. */
public class Sdk {
  public static void main(String[] args) throws Exception {
    Stripe.apiKey = System.getenv("STRIPE_SECRET_KEY");
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(System.getenv("PORT"))), 0);
    server.createContext("/", exchange -> {
      var body = new String(exchange.getRequestBody().readAllBytes());
      try {
        if (exchange.getRequestURI().getPath().equals("/pay")) {
          PaymentIntent.create(Map.of("amount", 500, "currency", "usd", "payment_method", "pm_card_visa", "confirm", true));
        } else {
          var signature = exchange.getRequestHeaders().getFirst("Stripe-Signature");
          var event = Webhook.constructEvent(body, signature, System.getenv("STRIPE_WEBHOOK_SECRET"));
          var intent = (PaymentIntent) event.getDataObjectDeserializer().getObject().orElseThrow();
          Refund.create(Map.of("payment_intent", intent.getId()));
        }
        exchange.sendResponseHeaders(204, -1);
      } catch (StripeException error) {
        error.printStackTrace();
        exchange.sendResponseHeaders(500, -1);
      }
    });
    server.start();
  }
}
