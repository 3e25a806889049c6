package dev.tasuki.activities.shipped;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.activities.dispatch.HandlersOfYaml;
import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.DetachedHandler;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.incident.RecordedIncidents;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.activities.slack.PostMessageHandler;
import dev.tasuki.activities.slack.SlackApi;
import dev.tasuki.activities.systems.http.HttpRequestHandler;
import dev.tasuki.activities.systems.monitoring.MonitoringApis;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.kubernetes.node.CordonNode;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.journal.Journal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ShippedHandlersTest {

  private static final List<JavaClass> WRITTEN =
      new ClassFileImporter()
              .importUrl(ActionHandler.class.getProtectionDomain().getCodeSource().getLocation())
              .stream()
              .filter(type ->
                  type.isAssignableTo(ActionHandler.class)
                      && !type.getModifiers().contains(JavaModifier.ABSTRACT))
              .toList();

  private final HandlerList shipped =
      ShippedHandlers.unconnected()
          .with(IncidentHandlers.on(new RecordedIncidents(), HandlersOfYaml.configuration("")))
          .with(
              ScriptHandlers.on(
                  HandlersOfYaml.configuration(""),
                  Secrets.of(Map.of()),
                  new ConfiguredClusters(new TreeMap<>()),
                  SdkCalls.NONE,
                  MonitoringApis.NONE.systems(),
                  Optional.empty(),
                  Journal.NONE));

  private record Unprepared(ActionContract<CordonNode.Input, CordonNode.Output> contract)
      implements ReadingHandler<CordonNode.Input, CordonNode.Output> {
    @Override
    public CordonNode.Output read(CordonNode.Input input, Attempt attempt) {
      return new CordonNode.Output(true, "", "");
    }
  }

  @Test
  void everyHandlerThatIsWrittenIsInTheListAndItsContractInTheCatalogue() {
    assertThat(WRITTEN)
        .filteredOn(
            type -> !type.getPackageName().equals(PostMessageHandler.class.getPackageName()))
        // There is one for each workflow of tasuki.yml.
        .filteredOn(type -> !type.getSimpleName().equals("WorkflowHandler"))
        .extracting(JavaClass::getName)
        .containsExactlyInAnyOrderElementsOf(
            shipped.all().stream()
                .map(handler -> handler.getClass().getName())
                .distinct()
                .toList());
    assertThat(shipped.all())
        // Its contract is made from tasuki.yml.
        .filteredOn(handler -> !(handler instanceof HttpRequestHandler))
        .allMatch(handler -> StandardCatalogue.get().all().contains(handler.contract()));
  }

  @Test
  void everyChangingHandlerPreparesAndLeavesLookingAndActingToOnePlace() {
    assertThat(shipped.all())
        .allMatch(handler ->
            (handler.contract().repeat() == Repeat.ATTACH) == (handler instanceof DetachedHandler))
        .filteredOn(handler -> !(handler instanceof DetachedHandler))
        .allMatch(handler ->
            handler.contract().risk().changes() == (handler instanceof PreparingHandler));
    assertThat(WRITTEN)
        .filteredOn(type -> type.isAssignableTo(PreparingHandler.class))
        .isNotEmpty()
        .flatExtracting(JavaClass::getMethods)
        .filteredOn(method -> Set.of("act", "look").contains(method.getName()))
        .extracting(JavaMethod::getFullName)
        // In the SDK, the preview is a method of its own, which this handler's prepare calls too.
        .filteredOn(name -> !name.contains(".SdkChangeHandler.look("))
        .isEmpty();
  }

  @Test
  void noActionOfTheCatalogueLacksAHand() {
    try (SlackApi neverCalled =
        new SlackApi("http://slack.invalid/", () -> "", Duration.ofSeconds(1))) {
      HandlerList withSlack =
          HandlersOfYaml.of("", Duration.ofSeconds(1), Optional.of(neverCalled)).handlers();
      assertThat(StandardCatalogue.get().all())
          .extracting(ActionContract::name)
          .isNotEmpty()
          .filteredOn(action -> shipped.find(action).or(() -> withSlack.find(action)).isEmpty())
          .isEmpty();
    }
  }

  @Test
  void aChangingHandlerThatDoesNotPrepareIsRefused() {
    assertThatThrownBy(
            () -> new HandlerList(List.of(new Unprepared(CordonNode.CONTRACT)), Set.of()))
        .hasMessage("kubernetes.cordon changes something; make its handler a PreparingHandler");
  }

  @Test
  void aSecondHandlerForAnActionIsRefused() {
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
    for (JavaClass handler : WRITTEN) {
      assertThat(handler.getDirectDependenciesToSelf())
          .as(handler.getName())
          .extracting(use -> use.getOriginClass().getPackageName())
          .isSubsetOf(handler.getPackageName(), ShippedHandlers.class.getPackageName());
    }
  }

  @Test
  void aHandlerWhoseTypesNoContractHasIsToldWhereToListIt() {
    record Unlisted() implements ReadingHandler<CordonNode.Input, String> {
      @Override
      public String read(CordonNode.Input input, Attempt attempt) {
        return input.node();
      }
    }

    assertThatThrownBy(() -> shipped.with(List.of(new Unlisted())))
        .hasMessageContainingAll("0 contracts", "Unlisted", "public constant");
  }
}
