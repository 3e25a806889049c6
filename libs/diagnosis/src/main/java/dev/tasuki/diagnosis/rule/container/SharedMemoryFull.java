package dev.tasuki.diagnosis.rule.container;

import static dev.tasuki.diagnosis.change.TemplateFields.ANY;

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
    if (mounted || failure.lastWords().filter(FULL.asPredicate()).isEmpty()) {
      return Optional.empty();
    }
    Suspect suspect =
        failure
            .suspect(CauseKind.SHARED_MEMORY, Text.of("diagnosis.shared-memory", failure.where()))
            .because(failure.log())
            .advise(Text.of("diagnosis.shared-memory-advice"));
    return Optional.of(failure.orRelease(suspect, ANY));
  }
}
