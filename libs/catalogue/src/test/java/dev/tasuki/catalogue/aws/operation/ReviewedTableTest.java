package dev.tasuki.catalogue.aws.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.aws.operation.ReviewedRow.RowRead;
import dev.tasuki.values.yaml.SourceText;
import java.io.File;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Holds the table against the models. Its expressions are held in {@code ReviewedPreviewsTest}. */
class ReviewedTableTest {
  /** Their models list no or few error codes. */
  private static final Set<String> WITHOUT_CODES = Set.of("ec2", "s3");

  static Stream<String> services() {
    return Stream.of(
            new File("src/main/resources/dev/tasuki/catalogue/aws/operation/reviewed").list())
        .map(file -> file.replace(".yaml", ""))
        .sorted();
  }

  @ParameterizedTest
  @MethodSource("services")
  void everyOperationAndMemberThatItNamesExists(String name) {
    AwsService service = AwsServices.of(Set.of("docdb", "neptune").contains(name) ? "rds" : name);
    ReviewedTable table = ReviewedTable.of(name);
    Set<String> seen = new HashSet<>();
    List<String> members =
        service.operationNames().stream()
            .map(service::operation)
            .flatMap(operation -> Stream.of(operation.input(), operation.output()))
            .flatMap(shape -> OperationsTest.below(service, shape, seen).keySet().stream())
            .toList();

    assertThat(table.rows().keySet())
        .filteredOn(one -> service.findOperation(one).isEmpty())
        .isEmpty();
    assertThat(Stream.concat(table.secret().stream(), table.notSecret().stream()))
        .filteredOn(pattern -> members.stream().noneMatch(pattern.asMatchPredicate()))
        .isEmpty();
  }

  @ParameterizedTest
  @MethodSource("services")
  void tokensCodesLooksAndInversesFitTheModel(String name) {
    AwsService service = AwsServices.of(name);
    for (String operation : service.reviewedNames()) {
      ReviewedRow row = service.row(operation);
      if (row.repeat() == Repeat.TOKEN) {
        assertThat(service.operation(operation).token()).as(operation).isPresent();
      }
      hasCodes(service, operation, row.done());
      row.facts().ifPresent(facts -> onlyReads(service, facts.read()));
      row.probe().ifPresent(probe -> onlyReads(service, probe.read()));
      if (row.inverse() instanceof Inverse.ByAction inverse) {
        assertThat(service.reviewedNames())
            .contains(String.valueOf(inverse.constants().get("operation")));
        assertThat(inverse.with().values().stream().filter(input -> !input.equals("region")))
            .map(input -> input.substring("params.".length()))
            .isSubsetOf(OperationsTest.params(name + " " + operation).keySet());
      }
    }
  }

  private static void onlyReads(AwsService service, RowRead read) {
    assertThat(service.row(read.operation()).risk()).as(read.operation()).isEqualTo(Risk.READ);
    hasCodes(service, read.operation(), read.absent());
  }

  private static void hasCodes(AwsService service, String operation, List<String> codes) {
    if (!WITHOUT_CODES.contains(service.name())) {
      assertThat(codes).as(operation).isSubsetOf(service.operation(operation).errors());
    }
  }

  /** A repeat or a probe cannot tell what was so before the run from what the step did. */
  @Test
  void anUndoThatMayRemoveWhatWasThereBeforeIsAskedFor() {
    Stream<String> unasked =
        services()
            .map(AwsServices::of)
            .flatMap(service ->
                service.reviewedNames().stream().filter(name -> mayUndoTooMuch(service.row(name))));

    assertThat(unasked).as("released so").containsExactly("AssociateAccessPolicy");
  }

  private static boolean mayUndoTooMuch(ReviewedRow row) {
    return row.inverse() instanceof Inverse.ByAction inverse
        && !inverse.asked()
        && (!row.done().isEmpty() || row.repeat() == Repeat.SAFE || row.repeat() == Repeat.PROBE);
  }

  @Test
  void aDuplicateMeansDoneOnlyWhereOneRuleWasAskedFor() {
    ReviewedRow row = AwsServices.of("ec2").row("AuthorizeSecurityGroupIngress");
    Object range = Map.of("cidrIp", "10.0.0.0/8");
    Map<String, ?> one = Map.of("ipPermissions", List.of(Map.of("ipRanges", List.of(range))));
    Map<String, ?> two =
        Map.of("ipPermissions", List.of(Map.of("ipRanges", List.of(range, range))));

    assertThat(row.meansDone("InvalidPermission.Duplicate", one)).isTrue();
    assertThat(row.meansDone("InvalidPermission.Duplicate", two)).isFalse();
    assertThat(row.meansDone("InvalidGroup.NotFound", one)).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          { repeat: safe }                                      | has no "risk"
          { risk: read, repeat: safe }                          | "risk" is "read"
          { risk: dangerous }                                   | has no "repeat"
          { risk: dangerous, repeat: ask, fact: [version] }     | has no key "fact"
          { risk: dangerous, repeat: ask, facts: { a: b } }     | has no "look"
          { risk: dangerous, repeat: probe }                    | has no "probe"
          { risk: dangerous, repeat: safe, probe: { a: b } }    | has no key "probe"
          { risk: dangerous, repeat: ask, undo: { ask: true } } | has no key "ask"
          """)
  void aMistakeIsNotTakenForADefault(String row, String said) {
    assertThatThrownBy(() ->
            ReviewedTable.read("eks", new SourceText("table", "changes: { Some: " + row + " }")))
        .hasMessageContaining(said);
  }
}
