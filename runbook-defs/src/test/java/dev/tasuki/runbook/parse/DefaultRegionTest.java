package dev.tasuki.runbook.parse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.library.SingleFiles;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DefaultRegionTest {
  private static final String RUNBOOK =
      """
      runbook: regions
      title: Regions
      category: network
      owner: "@sre"
      target: account
      TOP
      premise:
        - alarm-fires: { alarm: a EACH }
      steps:
        - parallel:
            - { id: alarms, action: aws.call, with: { service: cloudwatch, operation: DescribeAlarms EACH } }
            - { id: changes, run: recent-changes WHOLE }
        - { id: own, action: aws.call, with: { service: cloudwatch, operation: DescribeAlarms, region: us-east-1 } }
        - { id: without, action: change.freeze }
        - target: other
          steps: [{ id: elsewhere, action: aws.call, with: { service: cloudwatch, operation: DescribeAlarms } }]
      """;

  private static SourceText runbook(String top, String each, String whole) {
    return new SourceText(
        "regions.yaml", RUNBOOK.replace("TOP", top).replace("EACH", each).replace("WHOLE", whole));
  }

  private static String definition(SourceText source) {
    return Json.write(
        SingleFiles.runbook(source, List.of(), StandardCatalogue.get()).orElseThrow().definition());
  }

  @Test
  void itIsTheSameAsNamingTheRegionInEachCallOfTheTargetThatTakesOne() {
    assertThat(definition(runbook("region: eu-west-1", "", "")))
        .isEqualTo(definition(runbook("", ", region: eu-west-1", ", with: { region: eu-west-1 }")));
  }

  @Test
  void aRunbookKeepsItUnderATeamsSettings(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("tasuki.yml"),
            "runbook-settings: { load-balancer-recover: { parameters: { steady: 5s } } }");
    var read = ConfigurationReader.read(file, new TreeMap<>());
    assertThat(read.configuration()).as("%s", read).isPresent();

    Library adjusted =
        Library.withSettings(List.of(), StandardCatalogue.get(), read.configuration());

    assertThat(adjusted.problemsOfSettings().values()).allMatch(List::isEmpty);
    assertThat(usesOfRegion(adjusted))
        .isPositive()
        .isEqualTo(usesOfRegion(Library.load(List.of(), StandardCatalogue.get())));
  }

  private static long usesOfRegion(Library library) {
    String definition =
        Json.write(library.find("load-balancer-recover").orElseThrow().definition());
    return Pattern.compile("params[.]region").matcher(definition).results().count();
  }

  @ParameterizedTest
  @ValueSource(strings = {"region: ${params.regoin}", "region: [eu-west-1]"})
  void aMistakeIsReportedAtTheTop(String top) {
    assertThat(SingleFiles.check(List.of(runbook(top, "", "")), List.of(), Optional.empty()))
        .filteredOn(problem -> problem.severity() == Severity.ERROR)
        .isNotEmpty()
        .allMatch(problem -> problem.place().line() == 6);
  }
}
