package dev.tasuki.worker.doctor;

import dev.tasuki.catalogue.aws.operation.SdkJars;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runbook.iam.MissingJars;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.values.message.Text;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Whether a jar of the AWS SDK that has been deleted is needed. */
final class JarsCheckup implements Checkup {
  private final SdkJars jars;
  private final Supplier<Library> library;
  private final Locale language;

  JarsCheckup(SdkJars jars, Supplier<Library> library, Locale language) {
    this.jars = jars;
    this.library = library;
    this.language = language;
  }

  @Override
  public String part() {
    return "aws-sdk";
  }

  @Override
  public List<Diagnosis> look() {
    SortedMap<Path, List<String>> neededBy = new TreeMap<>();
    List<String> deleted = jars.missing();
    deleted.stream()
        .filter(SdkJars.BUILT_IN::contains)
        .forEach(
            service -> neededBy.put(jars.ofService(service), new ArrayList<>(List.of("Tasuki"))));
    MissingJars missing = new MissingJars(jars);
    library
        .get()
        .runbooks()
        .forEach((id, runbook) ->
            missing
                .neededBy(runbook)
                .forEach(jar -> neededBy.computeIfAbsent(jar, _ -> new ArrayList<>()).add(id)));
    if (neededBy.isEmpty()) {
      return List.of(
          Diagnosis.good(
              part(), Text.of("checkup.worker.jars.unneeded", deleted.size()).in(language)));
    }
    return neededBy.entrySet().stream()
        .map(jar ->
            Diagnosis.degraded(
                part(),
                Text.of(
                        "checkup.worker.jars.missing",
                        jar.getKey(),
                        String.join(", ", jar.getValue()))
                    .in(language),
                Text.of("checkup.worker.jars.fix").in(language)))
        .toList();
  }
}
