package dev.tasuki.activities.tests.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.systems.CreateTicket;
import dev.tasuki.catalogue.systems.FindTickets;
import dev.tasuki.catalogue.systems.GetTicket;
import dev.tasuki.catalogue.systems.UpdateTicket;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.sandbox.fake.Moment;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TicketHandlersTest {
  @AutoClose private final SystemsFixture on = new SystemsFixture();

  static CreateTicket.Input ticket(String project, String key) {
    return new CreateTicket.Input(
        key,
        project,
        "Checkout fails",
        "",
        "task",
        "sev1",
        List.of("a \" OR b, c"),
        "hanako",
        "2027-01-15");
  }

  private CreateTicket.Output create(String project, String key) {
    on.attempt.step = key;
    return on.act(CreateTicket.CONTRACT, ticket(project, key));
  }

  private List<String> find(String project, String key, boolean closed) {
    on.attempt.step = "find";
    return on
        .act(
            FindTickets.CONTRACT,
            new FindTickets.Input(project, key, List.of("a \" OR b, c"), closed))
        .tickets()
        .stream()
        .map(FindTickets.FoundTicket::id)
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"ops,OPS-1", "security,SEC-1", "shop,acme/shop#1"})
  void aTicketIsOpenedOnceForAKeyFoundAndClosed(String project, String id) {
    assertThat(create(project, "one").id()).isEqualTo(id);
    on.attempt.run = "another run, before the search has it";
    assertThat(create(project, "one").changed()).isFalse();
    assertThat(find(project, "one", false)).containsExactly(id);
    assertThat(create(project, "two").changed()).isTrue();
    assertThat(create(project, "one").changed()).isFalse();
    UpdateTicket.Input update = new UpdateTicket.Input(id, "It is over.", "done", "taro", "");
    assertThat(on.act(UpdateTicket.CONTRACT, update).changed()).isTrue();
    assertThat(on.act(UpdateTicket.CONTRACT, update).changed()).isFalse();
    assertThat(on.act(GetTicket.CONTRACT, new GetTicket.Input(id)))
        .extracting("title", "closed", "assignee", "due")
        .containsExactly("Checkout fails", true, "taro", "2027-01-15");
    assertThat(find(project, "", false)).isEmpty();
    assertThat(find(project, "", true)).containsExactly(id);
  }

  @ParameterizedTest
  @CsvSource({"ops,/issue,CannotTell", "security,/issue,CannotTell", "shop,/issues,DidNotHappen"})
  void aLostTicketIsFoundThoughTheSearchLags(String project, String path, String absent) {
    CreateTicket.Input input = ticket(project, "one");
    assertThat(
            on.lose(path, Moment.BEFORE_EFFECT, CreateTicket.CONTRACT, input)
                .getClass()
                .getSimpleName())
        .isEqualTo(absent);
    assertThat(on.lose(path, Moment.AFTER_EFFECT, CreateTicket.CONTRACT, input))
        .isInstanceOf(ProbeAnswer.Happened.class);
    assertThat(on.effects()).containsExactly("create");
  }

  @ParameterizedTest
  @CsvSource({"ops,/comment", "security,/comment", "shop,/comments"})
  void aLostCommentIsFoundOnALaterPageAndOnlyTheRestIsSent(String project, String path) {
    String id = create(project, "one").id();
    for (int i = 0; i < 50; i++) {
      on.act(UpdateTicket.CONTRACT, new UpdateTicket.Input(id, "note " + i, "", "", ""));
    }
    UpdateTicket.Input update = new UpdateTicket.Input(id, "It is over.", "Done", "", "");
    assertThat(on.lose(path, Moment.AFTER_EFFECT, UpdateTicket.CONTRACT, update))
        .isInstanceOf(ProbeAnswer.DidNotHappen.class);
    on.attempt.group = 2;
    on.act(UpdateTicket.CONTRACT, update);
    assertThat(on.probe(UpdateTicket.CONTRACT, update)).isInstanceOf(ProbeAnswer.Happened.class);
    assertThat(on.effects().stream().skip(51)).containsExactly("comment", "edit");
  }

  @Test
  void aRefusalAfterTheCommentDoesNotSayThatNothingHappened() {
    String id = create("ops", "one").id();
    assertThatThrownBy(
            () -> on.act(UpdateTicket.CONTRACT, new UpdateTicket.Input(id, "x", "Gone", "", "")))
        .hasMessageEndingWith("To Do, In Progress, Done");
    assertThat(on.effects()).containsExactly("create");
    SystemsFixture.assertUnknown(
        () -> on.act(UpdateTicket.CONTRACT, new UpdateTicket.Input(id, "x", "", "nobody", "")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"HR-1", "acme/secrets#1", "OPS-1/../../x", "10001"})
  void aTicketOutsideTheConfiguredProjectsIsNotAskedFor(String id) {
    assertThatThrownBy(() -> on.act(GetTicket.CONTRACT, new GetTicket.Input(id)))
        .hasMessageContaining("list it under the projects");
    assertThat(on.played.requests()).isEmpty();
  }

  private JsonNode sentWithHostileText(String project) {
    String text = SystemsFixture.HOSTILE;
    on.act(
        CreateTicket.CONTRACT,
        new CreateTicket.Input(
            text,
            project,
            text,
            text + "x\n".repeat(9_960),
            "task",
            "sev1",
            List.of(text.repeat(9)),
            "",
            ""));
    assertThat(on.lastBody().toString())
        .contains("\"'=cmd", "日本語")
        .doesNotContain("\\u", "\\r", "\u202e");
    return on.lastBody();
  }

  @Test
  void hostileTextStaysText() {
    JsonNode cloud = sentWithHostileText("ops");
    assertThat(cloud.at("/fields/description").findValuesAsText("type"))
        .containsExactlyInAnyOrder("doc", "codeBlock", "text");
    assertThat(cloud.at("/fields/priority/name").asText()).isEqualTo("Highest");
    assertThat(
            sentWithHostileText("security")
                .at("/fields/description")
                .asText()
                .split("(?i)\\{noformat", -1))
        .hasSize(3);
    assertThat(sentWithHostileText("shop").path("body").asText().lines())
        .allMatch(line -> line.matches("| {4}.*|<!-- tasuki-\\S+ -->"));
  }
}
