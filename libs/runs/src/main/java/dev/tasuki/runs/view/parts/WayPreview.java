package dev.tasuki.runs.view.parts;

import dev.tasuki.values.message.Beside;
import dev.tasuki.values.message.Text;

/** What a command about the items of a loop will do, and which of their steps have already run. */
public record WayPreview(String way, String says, @Beside Text saysText) {
  public WayPreview {
    saysText = Text.beside(says, saysText);
  }
}
