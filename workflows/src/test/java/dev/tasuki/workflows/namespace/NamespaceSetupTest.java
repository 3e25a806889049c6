package dev.tasuki.workflows.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.doctor.Diagnosis.Condition;
import dev.tasuki.runs.view.RunAttribute;
import io.grpc.Status;
import io.temporal.api.enums.v1.IndexedValueType;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class NamespaceSetupTest {
  private static final String TAGS = RunAttribute.TAGS.word();

  private final List<String> told = new ArrayList<>();
  @AutoClose private ScriptedTemporal temporal;

  @BeforeEach
  void start() throws IOException {
    temporal = new ScriptedTemporal();
  }

  private boolean setUp(String namespace) {
    told.clear();
    return new NamespaceSetup(temporal.namespace(namespace), Locale.ENGLISH, told::add).run();
  }

  private List<Diagnosis> looked() {
    return new TemporalCheckup(temporal.namespace("runs"), Locale.ENGLISH).look();
  }

  @Test
  void itSaysWhatItAddsAddsItAndFindsItTheNextTime() {
    assertThat(setUp("runs")).isTrue();
    assertThat(told.getFirst()).contains("lacks " + TAGS);
    assertThat(temporal.attributes()).containsOnlyKeys(TAGS);
    assertThat(setUp("runs")).isTrue();
    assertThat(told).singleElement().asString().contains("has the search attribute");
    assertThat(looked()).allMatch(one -> one.condition() == Condition.GOOD);
  }

  @Test
  void whoMayNotAddIsGivenTheLineForSomebodyWhoMay() {
    temporal.refuseToAdd(Status.PERMISSION_DENIED);
    assertThat(setUp("runs")).isFalse();
    assertThat(told.getLast())
        .contains("Temporal does not allow it to you")
        .containsPattern(
            "\ntemporal operator search-attribute create --address 127.0.0.1:\\d+ --namespace runs"
                + " --name TasukiTags --type KeywordList");
  }

  @Test
  void onCloudItSaysWhatToDoThereAndThenFindsTheAttributeBySearching() {
    temporal.closeOperatorApi();
    assertThat(new NamespaceSetup(temporal.onCloud(), Locale.ENGLISH, told::add).run()).isFalse();
    assertThat(told.getLast())
        .contains("Temporal Cloud has no operator API")
        .endsWith(
            "\ntcld namespace search-attributes add --namespace runs --search-attribute TasukiTags=KeywordList");
    assertThat(looked().getLast().condition()).isEqualTo(Condition.DEGRADED);

    temporal.attributes().put(TAGS, IndexedValueType.INDEXED_VALUE_TYPE_KEYWORD_LIST);

    assertThat(setUp("runs")).isTrue();
    assertThat(looked()).allMatch(one -> one.condition() == Condition.GOOD);
  }

  @Test
  void aFullNamespaceIsToldWithWhatFillsIt() {
    temporal.attributes().put("Theirs", IndexedValueType.INDEXED_VALUE_TYPE_KEYWORD_LIST);
    temporal.refuseToAdd(Status.INVALID_ARGUMENT.withDescription("cannot have more than 3"));
    assertThat(setUp("runs")).isFalse();
    assertThat(told.getLast())
        .contains("cannot have more than 3", "These are there: Theirs", "--name NAME");
  }

  @Test
  void whatSomebodyElseAddedMeanwhileIsThere() {
    temporal.refuseToAdd(Status.ALREADY_EXISTS);
    assertThat(setUp("runs")).isTrue();
  }

  @Test
  void aNamespaceThatIsNotThereIsToldWithTheLineThatMakesIt() {
    assertThat(setUp("elsewhere")).isFalse();
    assertThat(told).first().asString().contains("has no namespace \"elsewhere\"");
    assertThat(told.getLast())
        .contains("temporal operator namespace create")
        .contains("--namespace elsewhere --retention 720h");
  }

  @Test
  void aNamespaceThatForgetsWithinADayIsTold() {
    temporal.keep(Duration.ofHours(1));
    assertThat(looked())
        .anyMatch(one -> one.wrong() && one.line().contains("forgets closed runs after 1h"));
  }
}
