package dev.tasuki.starter.console.runbook;

import dev.tasuki.protocol.api.OneOffPlan;
import dev.tasuki.starter.console.form.ActionForm;
import dev.tasuki.values.message.Text;
import java.util.List;

/**
 * The steps that pasted commands have become.
 *
 * @param warnings the uncertain readings, and why lines have become scripts
 * @param start carries the digest of the plan
 * @param edit leads back to the form
 */
public record OneOffScreen(
    OneOffPlan plan, List<Text> warnings, ActionForm start, ActionForm edit) {}
