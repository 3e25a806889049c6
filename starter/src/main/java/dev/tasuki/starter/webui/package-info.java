/**
 * Serves Temporal's Web UI for the embedded Temporal, behind the console's sign-in. The starter
 * takes the place of the UI's own server: it offers only calls that read, leaves out the runs that
 * the member may not view, and decodes the rest. Start at {@link WebUiRoutes}.
 */
@NullMarked
package dev.tasuki.starter.webui;

import org.jspecify.annotations.NullMarked;
