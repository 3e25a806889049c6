/** What the code of all workflows shares. It knows none of them. */
@NullMarked
package dev.tasuki.workflows.handler;

import org.jspecify.annotations.NullMarked;
