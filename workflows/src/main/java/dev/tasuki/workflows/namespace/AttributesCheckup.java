package dev.tasuki.workflows.namespace;

import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runs.view.RunAttribute;
import dev.tasuki.values.message.Messages;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Whether a namespace has the search attributes of runs. */
public final class AttributesCheckup implements Checkup {
  private final Namespace namespace;
  private final Messages messages;

  public AttributesCheckup(Namespace namespace, Locale language) {
    this.namespace = namespace;
    this.messages = Messages.of(AttributesCheckup.class, language);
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
              messages.text("attributes.unknown", name, e.getStatus().getCode()),
              messages.text("attributes.unknown.fix")));
    }
    return List.of(
        lacking.isEmpty()
            ? Diagnosis.good(part(), messages.text("attributes.good", name))
            : Diagnosis.degraded(
                part(),
                messages.text("attributes.missing", name, names(lacking)),
                messages.text("attributes.missing.fix")));
  }

  static String names(List<RunAttribute> attributes) {
    return attributes.stream().map(RunAttribute::word).collect(Collectors.joining(", "));
  }
}
