package dev.tasuki.activities.systems.monitoring;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.alert.ListSilences.Input;
import dev.tasuki.catalogue.alert.ListSilences.Lasting;
import dev.tasuki.catalogue.alert.ListSilences.Output;
import dev.tasuki.values.altered.AlterationLog;
import java.util.regex.Pattern;

/** Knows the silences of runs by their comment. */
public record ListSilencesHandler(MonitoringApis apis) implements ReadingHandler<Input, Output> {
  /** As {@link AlertmanagerApi#comment} writes it. */
  private static final Pattern RUN = Pattern.compile("\\(([^()\\n]{1,300})\\)\\ntasuki-");

  private static final int MOST = 50;

  @Override
  public Output read(Input input, Attempt attempt) {
    return new Output(
        apis.alertmanagerToRead(input.system(), attempt).allSilences().stream()
            .filter(silence -> !silence.text("/status/state").equals("expired"))
            .flatMap(silence ->
                RUN.matcher(silence.text("/comment"))
                    .results()
                    .limit(1)
                    .map(run ->
                        new Lasting(
                            silence.id("/id"),
                            OutsideText.line(run.group(1), 300),
                            silence.instant("/endsAt"))))
            .filter(silence ->
                input.runs().isEmpty()
                    || input.runs().stream()
                        .anyMatch(run -> (silence.run() + ":").startsWith(run + ":")))
            .collect(AlterationLog.atMost(MOST)));
  }
}
