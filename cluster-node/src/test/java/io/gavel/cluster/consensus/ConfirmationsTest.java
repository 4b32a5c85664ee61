package io.gavel.cluster.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfirmationsTest
{
    private static final long QUESTION = 77;
    private static final long LEADER_TERM_ID = 5;

    /** One sign for each member: the term that it names, or a dash if it is silent. The first one asks. */
    @ParameterizedTest
    @CsvSource({
        "-55, true", "-54, true", "-5-, false", "-56, false", "---, false",
        "-55-, true", "-5--, false",
        "-555-, true", "-5556, true", "-55--, false", "-5566, false"})
    void shouldNeedAMajorityOfTheOthersThatNamesNoNewerTerm(final String answers, final boolean isConfirmed)
    {
        final Confirmations confirmations = new Confirmations(answers.length(), QUESTION);
        for (int id = 0; id < answers.length(); id++)
        {
            if ('-' != answers.charAt(id))
            {
                confirmations.onAnswer(id, QUESTION, answers.charAt(id) - '0');
            }
        }

        assertEquals(isConfirmed, confirmations.confirm(LEADER_TERM_ID));
    }

    @Test
    void shouldCountNoAnswerToAnEarlierProcessNorOneTwiceNorOneOfAStranger()
    {
        final Confirmations confirmations = new Confirmations(3, QUESTION);

        confirmations.onAnswer(1, QUESTION, LEADER_TERM_ID);
        confirmations.onAnswer(1, QUESTION, LEADER_TERM_ID);
        confirmations.onAnswer(2, QUESTION - 1, LEADER_TERM_ID);
        confirmations.onAnswer(3, QUESTION, LEADER_TERM_ID);
        confirmations.onAnswer(-1, QUESTION, LEADER_TERM_ID);

        assertFalse(confirmations.confirm(LEADER_TERM_ID));
    }
}
