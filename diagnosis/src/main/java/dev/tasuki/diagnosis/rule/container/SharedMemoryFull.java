package dev.tasuki.diagnosis.rule.container;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.PodRule;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.values.message.Text;
import java.util.Optional;
import java.util.regex.Pattern;

/** The container has filled the /dev/shm that its runtime gave it, which a restart cannot help. */
public final class SharedMemoryFull implements PodRule {
  private static final Pattern FULL =
      Pattern.compile(
          "(?i)(/dev/shm|shared memory).*(no space left|enospc)|(no space left|enospc).*/dev/shm|insufficient shared memory");

  @Override
  public Optional<Suspect> check(Failure failure) {
    boolean mounted = failure.container().spec().findValuesAsText("mountPath").contains("/dev/shm");
    return failure
        .lastWords()
        .filter(line -> !mounted && FULL.matcher(line).find())
        .map(
            _ ->
                failure
                    .suspect(
                        CauseKind.SHARED_MEMORY,
                        Text.of("diagnosis.shared-memory", failure.where()))
                    .because(failure.log())
                    .advise(Text.of("diagnosis.shared-memory-advice")))
        .map(suspect -> failure.orRelease(suspect, Failure.ANY_FIELD));
  }
}
