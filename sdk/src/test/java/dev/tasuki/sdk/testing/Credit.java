package dev.tasuki.sdk.testing;

import dev.tasuki.sdk.Action;
import dev.tasuki.sdk.Change;
import dev.tasuki.sdk.Context;
import dev.tasuki.sdk.Field;
import dev.tasuki.sdk.Json;
import dev.tasuki.sdk.Preview;
import dev.tasuki.sdk.Probe;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;

/** A healthy change on {@link FakeLedger}. A test replaces one of its methods with a faulty one. */
@Action(name = "ledger.credit", summary = "Credits the account.")
class Credit implements Change<Credit.Input, Credit.Output> {
  record Input() {}

  record Output(long previous, String receipt) {}

  interface Body<T> {
    T run(Context context) throws Exception;
  }

  @Action(name = "ledger.set", summary = "Sets the balance.", idempotent = true)
  static final class Idempotent extends Credit {}

  @Action(name = "ledger.once", summary = "Credits with a key.", tokenLifetime = "1h")
  static final class WithToken extends Credit {}

  @Action(name = "ledger.bound", summary = "Binds only one fact.", facts = "balance")
  static final class OneFact extends Credit {}

  @Action(name = "ledger.lend", summary = "Credits for a while.", undo = Restore.class)
  static final class WithUndo extends Credit {}

  record Back(long previous, @Field(defaultValue = "/set") String path) {}

  @Action(name = "ledger.restore", summary = "Restores the balance.", idempotent = true)
  static class Restore implements Change<Back, Input> {
    @Override
    public Preview preview(Back input, Context context) {
      return Preview.of("Restores the balance.");
    }

    @Override
    public Input apply(Back input, Context context) throws Exception {
      context.send(booking(context, input.path(), input.previous(), context.token()));
      return new Input();
    }
  }

  private Body<Preview> preview = Credit::showBalance;
  private Body<Output> apply = context -> book(context, "/add", 5);
  private Body<Probe<Output>> probe = Credit::findReceipt;

  Credit previewing(Body<Preview> body) {
    preview = body;
    return this;
  }

  Credit applying(Body<Output> body) {
    apply = body;
    return this;
  }

  Credit probing(Body<Probe<Output>> body) {
    probe = body;
    return this;
  }

  @Override
  public Preview preview(Input input, Context context) throws Exception {
    return preview.run(context);
  }

  @Override
  public Output apply(Input input, Context context) throws Exception {
    return apply.run(context);
  }

  @Override
  public Probe<Output> probe(Input input, Context context) throws Exception {
    return probe.run(context);
  }

  static Preview showBalance(Context context) throws Exception {
    return Preview.of("Credits 5.").fact("balance", balance(context));
  }

  static Probe<Output> findReceipt(Context context) throws Exception {
    var response = exchange(context, request(context, "/" + context.token()));
    return switch (response.statusCode()) {
      case 200 -> Probe.happened(output(context, Json.parse(response.body()).asString()));
      case 404 -> Probe.didNotHappen();
      default -> Probe.cannotTell("The ledger is down.");
    };
  }

  static long balance(Context context) throws Exception {
    return context.send(request(context, "/balance")).asLong();
  }

  static Output book(Context context, String path, long amount) throws Exception {
    return output(
        context, context.send(booking(context, path, amount, context.token())).asString());
  }

  static Output output(Context context, String receipt) {
    return new Output(context.before().get("balance").asLong(), receipt);
  }

  static HttpResponse<String> exchange(Context context, HttpRequest.Builder request)
      throws Exception {
    return context
        .http()
        .sendAsync(
            request.header("Content-Type", "application/json").build(),
            HttpResponse.BodyHandlers.ofString())
        .get();
  }

  static HttpRequest.Builder booking(Context context, String path, long amount, String mark) {
    return request(context, path).POST(Json.of(Map.of("amount", amount, "mark", mark)).body());
  }

  static HttpRequest.Builder request(Context context, String path) {
    return HttpRequest.newBuilder(URI.create(context.setting("url") + path));
  }
}
