package dev.tasuki.workflows.namespace;

import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.doctor.OperatorLines;
import dev.tasuki.runs.view.RunAttribute;
import dev.tasuki.values.message.Text;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.enums.v1.IndexedValueType;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Adds to a namespace the search attributes that it lacks, and nothing else. */
public final class NamespaceSetup {
  private final Namespace namespace;
  private final OperatorLines lines;
  private final Locale language;
  private final Consumer<String> tell;

  /**
   * Of a namespace that is there.
   *
   * @param tell gets a line for each thing that is found, or done
   */
  public NamespaceSetup(Namespace namespace, Locale language, Consumer<String> tell) {
    this.namespace = namespace;
    this.lines = new OperatorLines(namespace.place());
    this.language = language;
    this.tell = tell;
  }

  /** Whether the namespace has all of them now. */
  public boolean run() {
    NamespaceAttributes there;
    try {
      var _ = namespace.retention();
      there = namespace.attributes();
    } catch (StatusRuntimeException e) {
      Diagnosis refused = TemporalCheckup.refused(namespace.place(), e.getStatus(), language);
      tell.accept(Text.of("checkup.setup.refused", refused.text()).in(language));
      refused.fix().map(fix -> "  " + fix).ifPresent(tell);
      return false;
    }
    String name = namespace.place().namespace();
    List<RunAttribute> lacking = there.missing();
    if (lacking.isEmpty()) {
      tell.accept(Text.of("checkup.setup.there", name).in(language));
      return true;
    }
    tell.accept(Text.of("checkup.setup.adds", name, AttributesCheckup.names(lacking)).in(language));
    boolean all = true;
    for (RunAttribute attribute : lacking) {
      all &= added(attribute, there);
    }
    return all;
  }

  private boolean added(RunAttribute attribute, NamespaceAttributes there) {
    if (there.types().containsKey(attribute.word())) {
      tell.accept(
          Text.of("checkup.setup.other", attribute.word(), attribute.type()).in(language)
              + "\n"
              + lines.remove(attribute.word()));
      return false;
    }
    try {
      namespace.add(attribute);
      tell.accept(Text.of("checkup.setup.added", attribute.word(), attribute.type()).in(language));
      return true;
    } catch (StatusRuntimeException e) {
      return refused(attribute, there, e.getStatus());
    }
  }

  private boolean refused(RunAttribute attribute, NamespaceAttributes there, Status status) {
    if (NamespaceAttributes.isClosed(status)) {
      String key = lines.onCloud() ? "checkup.setup.cloud" : "checkup.setup.denied";
      tell.accept(
          Text.of(key, attribute.word(), attribute.type()).in(language)
              + "\n"
              + lines.add(attribute));
      return false;
    }
    switch (status.getCode()) {
      case ALREADY_EXISTS -> {
        // Somebody else runs this too.
        tell.accept(
            Text.of("checkup.setup.added", attribute.word(), attribute.type()).in(language));
        return true;
      }
      case INVALID_ARGUMENT, RESOURCE_EXHAUSTED, FAILED_PRECONDITION ->
          tell.accept(
              Text.of(
                      "checkup.setup.full",
                      attribute.word(),
                      String.valueOf(status.getDescription()),
                      attribute.type(),
                      names(there, NamespaceAttributes.typeOf(attribute)),
                      lines.remove("NAME"))
                  .in(language));
      default ->
          tell.accept(
              Text.of("checkup.setup.failed", attribute.word(), status.getCode().toString())
                  .in(language));
    }
    return false;
  }

  private static String names(NamespaceAttributes there, IndexedValueType type) {
    return there.types().entrySet().stream()
        .filter(one -> one.getValue() == type)
        .map(Map.Entry::getKey)
        .collect(Collectors.joining(", "));
  }
}
