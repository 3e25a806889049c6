package dev.tasuki.activities.probe;

import com.google.common.base.Stopwatch;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.outbound.OutboundHttp;
import dev.tasuki.catalogue.probe.HttpProbe.Input;
import dev.tasuki.catalogue.probe.HttpProbe.Output;
import dev.tasuki.values.altered.Alteration;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import okhttp3.HttpUrl;
import okhttp3.Request;

/** Sends one request over a new connection, and follows no redirect. */
public record HttpProbeHandler(ProbeHosts hosts, ProbeSecrets secrets)
    implements ReadingHandler<Input, Output> {
  private static final int BODY = 4096;

  /** Far more than is shown, so that a token which is echoed across the cut is still masked. */
  private static final int READ_BYTES = 128 * 1024;

  @Override
  public Output read(Input input, Attempt attempt) {
    HttpUrl url = HttpUrl.parse(input.url());
    if (url == null || !url.username().isEmpty() || !url.password().isEmpty()) {
      throw new RunbookException(RunbookError.INPUT_INVALID, Text.of("probe.bad-url"));
    }
    ProbeHosts.Probed host = hosts.allowed(url.host(), url.port());
    Request.Builder request = new Request.Builder().url(url).method(input.method().name(), null);
    String token = input.bearer().map(reference -> token(reference, host, attempt)).orElse("");
    if (!token.isEmpty()) {
      request.header("Authorization", "Bearer " + token);
    }
    OutboundHttp http =
        new OutboundHttp(host.guard(), Optional.empty(), host.entry().certificateAuthority());
    Stopwatch watch = Stopwatch.createStarted();
    try {
      if (!http.isProxied(url)) {
        // The client's own lookup has no time limit; after this one Java's cache answers it.
        var _ = host.guard().resolve(url.host(), input.timeout());
      }
      Duration left =
          Duration.ofMillis(Math.max(1, input.timeout().minus(watch.elapsed()).toMillis()));
      return output(
          http.send(request.build(), left, READ_BYTES), token, watch.elapsed().toMillis());
    } catch (IOException e) {
      return new Output(
          false, false, 0, watch.elapsed().toMillis(), "", ProbeText.error(e, token), "");
    }
  }

  private String token(String reference, ProbeHosts.Probed host, Attempt attempt) {
    String token = secrets.find(reference, host.entry(), attempt);
    if (!token.matches("[!-~]+")) {
      throw new RunbookException(
          RunbookError.SECRET_UNRESOLVED, Text.of("probe.bad-token", reference));
    }
    return token;
  }

  private static Output output(OutboundHttp.Received answer, String token, long millis) {
    String body = answer.text().indexOf(0) < 0 ? ProbeText.of(answer.text(), token, BODY) : "";
    if (body.isEmpty() && !answer.text().isEmpty()) {
      AlterationLog.field(Alteration.Kind.RE_ENCODED, "body");
    }
    String location =
        Objects.requireNonNullElse(answer.headers().get("Location"), "").replaceFirst("[?#].*", "");
    return new Output(
        answer.status() / 100 == 2,
        true,
        answer.status(),
        millis,
        body,
        "",
        ProbeText.of(location, token, ProbeText.LINE));
  }
}
