package dev.tasuki.runs.view.loop;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.util.List;

/**
 * Items that are alike apart from their names.
 *
 * @param path of the first of them
 * @param names of the first few
 * @param detailText their failure or their output, with {@value #ITEM} for an item's name
 */
public record ItemGroup(
    ItemState state,
    int count,
    String path,
    List<String> names,
    @WithEnglish("detail") Text detailText) {
  public static final String ITEM = "‹item›";

  public ItemGroup {
    names = List.copyOf(names);
  }
}
