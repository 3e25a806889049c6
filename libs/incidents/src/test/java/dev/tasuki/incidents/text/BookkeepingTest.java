package dev.tasuki.incidents.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.StandardCatalogue;
import org.junit.jupiter.api.Test;

final class BookkeepingTest {
  @Test
  void theShippedActionsThatRecordOrNotifyAreAllListed() {
    assertThat(StandardCatalogue.get().all().stream().map(ActionContract::name))
        .allMatch(name ->
            Bookkeeping.is(name)
                == name.matches("(incident|ticket|people|slack|pager|mail|phone)\\..*"));
  }

  @Test
  void anOwnActionChangesASystemWhateverItsNameBeginsWith() {
    assertThat(Bookkeeping.changesSystem("mail.purge-queue")).isTrue();
  }
}
