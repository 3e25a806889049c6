package dev.tasuki.catalogue.aws.operation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.ContractSchema.Input;
import dev.tasuki.values.type.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What runbooks rely on stays, whatever a newer model says. */
class PromisedOperationsTest {
  private static List<List<String>> lines(String file) {
    return OperationFiles.text(file)
        .orElseThrow()
        .lines()
        .filter(line -> !line.startsWith("#"))
        .map(line -> List.of(line.split(" ", -1)))
        .toList();
  }

  @Test
  void theLibraryCanCallWhatItNeedsAndEachChangeOfItIsReviewed() {
    List<String> unreviewed = new ArrayList<>();
    for (List<String> line : lines("needed.txt")) {
      for (String operation : line.subList(1, line.size())) {
        String call = line.getFirst() + " " + operation;
        if (OperationsTest.facts(call).risk().changes()
            && !AwsServices.of(line.getFirst()).row(operation).reviewed()) {
          unreviewed.add(call);
        }
      }
    }
    assertThat(unreviewed).isEmpty();
  }

  @Test
  void releasedOperationsKeepTheirNamesTypesAndJudgement() {
    List<List<String>> released = lines("released.txt");
    List<String> broken = new ArrayList<>();
    for (List<String> line : released) {
      String call = line.get(0) + " " + line.get(1);
      ContractFacts facts = OperationsTest.facts(call);
      Map<String, Input> params = OperationsTest.params(call);
      List<String> now = new ArrayList<>();
      now.add("risk=" + facts.risk().word());
      now.add("repeat=" + facts.repeat().name().toLowerCase(Locale.ROOT));
      facts.approvalFacts().forEach(fact -> now.add("fact=" + fact));
      OperationsTest.answer(call)
          .forEach((path, field) -> now.add(path + "=" + word(field.type())));
      params.forEach((path, field) -> {
        String required = "params." + path + "=" + word(field.type());
        now.add(required);
        if (field.optional()) {
          now.add(required + "?");
        } else if (!path.contains(".") && !line.contains(required)) {
          broken.add(call + " now requires " + path);
        }
      });
      line.stream()
          .skip(2)
          .filter(one -> !now.contains(one))
          .forEach(one -> broken.add(call + " has lost " + one));
    }
    assertThat(released).hasSize(94);
    assertThat(broken).isEmpty();
  }

  private static String word(ValueType type) {
    return type.word().replaceAll("aws\\.\\S+", "record").replace(' ', '-');
  }
}
