package io.gavel.notifier;

import java.time.Instant;

/**
 * Something that a person is told on each channel that he has chosen for its topic.
 *
 * @param person   as its server names him, such as {@code customer:17}.
 * @param type     for programs, such as {@code order.filled}.
 * @param cause    names what happened, and differs from each other cause of this person. Message ids are made of it.
 * @param text     one sentence for people.
 * @param dataJson a JSON object for programs.
 */
public record Notice(String person, Topic topic, String type, String cause, Instant time, String text, String dataJson)
{
}
