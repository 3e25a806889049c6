package dev.tasuki.hands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.Hand;
import dev.tasuki.activity.HandList;
import dev.tasuki.activity.HandsOfYaml;
import dev.tasuki.activity.PreparingHand;
import dev.tasuki.activity.ReadingHand;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.kubernetes.CordonNode;
import dev.tasuki.incidenthand.RecordedIncidents;
import dev.tasuki.slack.PostMessageHand;
import dev.tasuki.slack.SlackApi;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ShippedHandsTest {

  private static final List<JavaClass> WRITTEN =
      new ClassFileImporter()
          .importUrl(Hand.class.getProtectionDomain().getCodeSource().getLocation()).stream()
              .filter(
                  type ->
                      type.isAssignableTo(Hand.class)
                          && !type.getModifiers().contains(JavaModifier.ABSTRACT))
              .toList();

  private final HandList shipped =
      ShippedHands.unconnected()
          .with(IncidentHands.on(new RecordedIncidents(), HandsOfYaml.configuration("")));

  private record Unprepared(ActionContract<CordonNode.Input, CordonNode.Output> contract)
      implements ReadingHand<CordonNode.Input, CordonNode.Output> {
    @Override
    public CordonNode.Output read(CordonNode.Input input, Attempt attempt) {
      return new CordonNode.Output(true, "", "");
    }
  }

  @Test
  void everyHandThatIsWrittenIsInTheListAndItsContractInTheCatalogue() {
    assertThat(WRITTEN)
        .filteredOn(type -> !type.getPackageName().equals(PostMessageHand.class.getPackageName()))
        .extracting(JavaClass::getName)
        .containsExactlyInAnyOrderElementsOf(
            shipped.all().stream().map(hand -> hand.getClass().getName()).distinct().toList());
    assertThat(shipped.all())
        .allMatch(hand -> StandardCatalogue.get().all().contains(hand.contract()));
  }

  @Test
  void everyChangingHandPreparesAndLeavesLookingAndActingToOnePlace() {
    assertThat(shipped.all())
        .allMatch(hand -> hand.contract().risk().changes() == (hand instanceof PreparingHand));
    assertThat(WRITTEN)
        .filteredOn(type -> type.isAssignableTo(PreparingHand.class))
        .isNotEmpty()
        .flatExtracting(JavaClass::getMethods)
        .filteredOn(method -> Set.of("act", "look").contains(method.getName()))
        .extracting(JavaMethod::getFullName)
        .isEmpty();
  }

  @Test
  void noActionOfTheCatalogueLacksAHand() {
    try (SlackApi neverCalled =
        new SlackApi("http://slack.invalid/", () -> "", Duration.ofSeconds(1))) {
      HandList withSlack =
          HandsOfYaml.of("", Duration.ofSeconds(1), Optional.of(neverCalled)).hands();
      assertThat(StandardCatalogue.get().all())
          .extracting(ActionContract::name)
          .isNotEmpty()
          .filteredOn(action -> shipped.find(action).or(() -> withSlack.find(action)).isEmpty())
          .isEmpty();
    }
  }

  @Test
  void aChangingHandThatDoesNotPrepareIsRefused() {
    assertThatThrownBy(() -> new HandList(List.of(new Unprepared(CordonNode.CONTRACT)), Set.of()))
        .hasMessage("kubernetes.cordon changes something; make its handler a PreparingHand");
  }

  @Test
  void aSecondHandForAnActionIsRefused() {
    assertThatThrownBy(() -> shipped.with(List.of(shipped.of(CordonNode.CONTRACT))))
        .hasMessage("two handlers exist for kubernetes.cordon");
  }

  @Test
  void anActionWhoseSystemIsNotConfiguredIsNotContractOnly() {
    assertThat(shipped.find("slack.post")).isEmpty();
    assertThat(shipped.contractOnly("slack.post")).isFalse();
  }

  @Test
  void outsideItsPackageOnlyTheListKnowsAHand() {
    for (JavaClass hand : WRITTEN) {
      assertThat(hand.getDirectDependenciesToSelf())
          .as(hand.getName())
          .extracting(use -> use.getOriginClass().getPackageName())
          .isSubsetOf(hand.getPackageName(), ShippedHands.class.getPackageName());
    }
  }

  @Test
  void aHandWhoseTypesNoContractHasIsToldWhereToListIt() {
    record Unlisted() implements ReadingHand<CordonNode.Input, String> {
      @Override
      public String read(CordonNode.Input input, Attempt attempt) {
        return input.node();
      }
    }

    assertThatThrownBy(() -> shipped.with(List.of(new Unlisted())))
        .hasMessageContainingAll("0 contracts", "Unlisted", "public constant");
  }
}
