package dev.tasuki.workflows.namespace;

import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runs.view.RunAttribute;
import dev.tasuki.values.message.Text;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Whether a namespace has the search attributes of runs. */
public final class AttributesCheckup implements Checkup {
  private final Namespace namespace;
  private final Locale language;

  public AttributesCheckup(Namespace namespace, Locale language) {
    this.namespace = namespace;
    this.language = language;
  }

  @Override
  public String part() {
    return TemporalCheckup.NAMESPACE;
  }

  @Override
  public List<Diagnosis> look() {
    String name = namespace.place().namespace();
    List<RunAttribute> lacking;
    try {
      lacking = namespace.attributes().missing();
    } catch (StatusRuntimeException e) {
      return List.of(
          Diagnosis.unknown(
              part(),
              Text.of("checkup.attributes.unknown", name, e.getStatus().getCode()).in(language),
              Text.of("checkup.attributes.unknown.fix").in(language)));
    }
    return List.of(
        lacking.isEmpty()
            ? Diagnosis.good(part(), Text.of("checkup.attributes.good", name).in(language))
            : Diagnosis.degraded(
                part(),
                Text.of("checkup.attributes.missing", name, names(lacking)).in(language),
                Text.of("checkup.attributes.missing.fix").in(language)));
  }

  static String names(List<RunAttribute> attributes) {
    return attributes.stream().map(RunAttribute::word).collect(Collectors.joining(", "));
  }
}
