package dev.tasuki.runs.view.parts;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;

/** What a command about the items of a loop will do, and which of their steps have already run. */
public record WayPreview(String way, @WithEnglish("says") Text saysText) {}
