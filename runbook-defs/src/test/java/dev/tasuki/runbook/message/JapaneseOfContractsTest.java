package dev.tasuki.runbook.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Action contracts hold only English, and are still shown in Japanese. */
class JapaneseOfContractsTest {
  @Test
  void whatPeopleAreShownOfTheCatalogueHasAJapaneseSentence() {
    List<String> shown = new ArrayList<>();
    for (ActionContract<?, ?> contract : StandardCatalogue.get().all()) {
      shown.add(contract.summary());
      shown.addAll(whyNoUndo(contract.inverse()));
      shown.addAll(needed(ContractSchema.of(contract).inputs()));
      for (ContractFacts facts : contract.variants().all().stream().map(contract::facts).toList()) {
        shown.addAll(whyNoUndo(facts.inverse()));
        shown.addAll(needed(facts.schema().inputs()));
      }
    }
    assertThat(shown).hasSizeGreaterThan(300);
    assertThat(shown)
        .filteredOn(text -> Text.ofContract(text).in(Locale.JAPANESE).equals(text))
        .as("add it to dev/tasuki/texts/message/catalogue")
        .isEmpty();
  }

  @Test
  void aShippedContractHasKeysAndThatOfATeamIsNeverTranslated() {
    assertThat(Text.ofContract("AWS calls it VpcId.")).isEqualTo(Text.of("aws-calls-it", "VpcId"));
    assertThat(Text.ofContract("the node is gone").in(Locale.JAPANESE))
        .isEqualTo("the node is gone");
  }

  @Test
  void aMissingInputIsDescribedInJapanese() {
    Text missing =
        Text.of(
            "action.input-missing-described",
            "kubernetes.cordon",
            "node",
            Text.ofContract("Name of the node."));

    assertThat(missing.in(Locale.JAPANESE))
        .isEqualTo("アクション「kubernetes.cordon」には入力「node」が必要です（ノード名）");
  }

  private static List<String> whyNoUndo(Inverse inverse) {
    return inverse instanceof Inverse.NotNeeded reason ? List.of(reason.why()) : List.of();
  }

  /** An input is described to whoever left it out. */
  private static List<String> needed(List<ContractSchema.Input> inputs) {
    List<String> descriptions = new ArrayList<>();
    for (ContractSchema.Input input : inputs) {
      if (input.required() || input.constant()) {
        descriptions.add(input.description());
      }
      descriptions.addAll(needed(input.fields()));
    }
    return descriptions;
  }
}
