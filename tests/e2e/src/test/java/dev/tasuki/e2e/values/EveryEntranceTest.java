package dev.tasuki.e2e.values;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.declared.ActionOrigin;
import dev.tasuki.e2e.fixture.TestingTasuki;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Fails when values get a new way into a run, until {@link ValuesCrossIT} sends some through it.
 */
final class EveryEntranceTest {
  private static final Pattern STARTS =
      Pattern.compile("new (RunStart|StartRequest|StartRecord)\\(|StartRequest\\.class");

  /** What looks like an entrance, and why the test of another one covers it. */
  private static final Map<String, String> COVERED_OTHERWISE =
      Map.ofEntries(
          Map.entry("RunStart", "It copies a start."),
          Map.entry("StartRequest", "It copies a request."),
          Map.entry("RunLauncher", "It signs every start."),
          Map.entry("LostRuns", "It gives a start another id."),
          Map.entry("DueStarts", "It repeats a stored request of the API."),
          Map.entry("Reruns", "It takes the stored parameters of a run, as running again does."),
          Map.entry("FixStarts", "It takes parameters that a run has rendered, as a child does."),
          Map.entry("IncidentDiagnoses", "It only diagnoses."),
          Map.entry("OneOffRuns", "It takes no parameters, only steps that are read as a file is."),
          Map.entry("ReadinessPairs", "It only starts dry runs."),
          Map.entry("DrillRuns", "It takes literals of a YAML file, as a schedule does."),
          Map.entry(
              "git.read", "It needs a Git server, so MaskedFileTest checks its nulls and digits."),
          Map.entry("OwnWorkflow", "Its result is read as that of a plug-in is."));

  @Test
  void whateverStartsARunOrGivesAnAnswerOfAnyTypeIsAnEntrance() throws IOException {
    List<String> found = new ArrayList<>();
    for (String module : List.of("cli", "libs", "starter", "workflows")) {
      found.addAll(startersIn(TestingTasuki.home().resolve(module)));
    }
    Stream.of(ActionOrigin.class.getPermittedSubclasses())
        .map(Class::getSimpleName)
        .forEach(found::add);
    StandardCatalogue.get().all().stream()
        .filter(contract -> hasAnyType(contract.output(), new HashSet<>()))
        .map(ActionContract::name)
        .forEach(found::add);

    List<String> known = new ArrayList<>(COVERED_OTHERWISE.keySet());
    Stream.of(Entrance.values()).forEach(entrance -> known.addAll(entrance.code));
    assertThat(found).containsExactlyInAnyOrderElementsOf(known);
  }

  private static List<String> startersIn(Path module) throws IOException {
    List<String> names = new ArrayList<>();
    try (Stream<Path> files = Files.walk(module)) {
      for (Path file :
          files.filter(it -> it.toString().matches(".*/src/main/.*\\.java")).toList()) {
        if (STARTS.matcher(Files.readString(file)).find()) {
          names.add(file.getFileName().toString().replace(".java", ""));
        }
      }
    }
    return names;
  }

  private static boolean hasAnyType(Type type, Set<Type> seen) {
    if (type instanceof ParameterizedType generic) {
      return Stream.of(generic.getActualTypeArguments()).anyMatch(it -> hasAnyType(it, seen));
    }
    if (!(type instanceof Class<?> plain) || !seen.add(type)) {
      return false;
    }
    if (plain.isSealed()) {
      return Stream.of(plain.getPermittedSubclasses()).anyMatch(it -> hasAnyType(it, seen));
    }
    return plain.isRecord()
        ? Stream.of(plain.getRecordComponents())
            .anyMatch(it -> hasAnyType(it.getGenericType(), seen))
        : plain == Object.class;
  }
}
