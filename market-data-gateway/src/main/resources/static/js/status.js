/** The state of the page's link and of the feed behind it, and what it means to who reads the page. */

import {Link} from './connection.js';
import {clockOf, formatNumber} from './format.js';
import {isAskingAgain} from './gateway.js';

const BADGES = {
    LIVE: 'Live', CATCHING_UP: 'Catching up', DISCONNECTED: 'Disconnected', CONNECTING: 'Connecting',
    RECONNECTING: 'Reconnecting', LOADING: 'Loading', BEHIND: 'Behind', STALE: 'Stale', GAPPED: 'Resyncing'
};
const DELAY_MAX_MS = 3000;

/** Draws the connection widget and the notice below it. */
export class Status
{
    /**
     * @param {Object<string, HTMLElement>} parts of the page.
     */
    constructor(parts)
    {
        this.parts = parts;
        this.link = Link.CONNECTING;
        this.feed = null;
        // The condition of the market shown where it is another venue's, which then stands for the feed; else null.
        this.outside = null;
        this.node = null;
        this.eventSeq = 0;
        this.retryAtMs = 0;
        this.attempts = 0;
        this.everOpen = false;
        this.heardMs = 0;
        this.eventSeqBefore = 0;
        this.timesBehind = 0;
        this.loading = true;
        this.askedMs = 0;
        this.answeredAfterMs = 0;
    }

    /**
     * Whether to ask the stream for something that it answers at once, behind all that it sent before: one question at a
     * time, so that no answer is taken for that to a later one.
     */
    beginsQuestion()
    {
        const begins = 0 === this.askedMs;
        this.askedMs = this.askedMs || Date.now();
        return begins;
    }

    /** The stream answered. */
    takeAnswer()
    {
        this.answeredAfterMs = this.askedMs > 0 ? Date.now() - this.askedMs : this.answeredAfterMs;
        this.askedMs = 0;
    }

    /** How long the stream takes to come here, as far as it is known. */
    delayMs()
    {
        return Math.max(this.answeredAfterMs, this.askedMs > 0 ? Date.now() - this.askedMs : 0);
    }

    /**
     * What the page may say of what it shows: LIVE only where all of it is there, and no older than a moment. Otherwise
     * LOADING, BEHIND, or what state() has.
     */
    shownState(asksAgain)
    {
        const state = this.state();
        return 'LIVE' !== state ? state : this.delayMs() > DELAY_MAX_MS ? 'BEHIND' :
            this.loading || asksAgain ? 'LOADING' : state;
    }

    /** One of LIVE, CATCHING_UP, DISCONNECTED of the feed, or CONNECTING, RECONNECTING of the page's own link. */
    state()
    {
        if (Link.OPEN === this.link && null !== this.feed)
        {
            return 'CURRENT' === this.outside ? 'LIVE' : this.outside ?? this.feed;
        }
        return this.everOpen || this.attempts > 0 ? 'RECONNECTING' : 'CONNECTING';
    }

    /** Whether what the page shows may be behind the venue. */
    isStale()
    {
        return 'LIVE' !== this.state();
    }

    /**
     * Takes the state of the feed, of a REST answer or a message.
     *
     * @return {boolean} whether the gateway has caught up just now: it may know symbols that it did not know before.
     */
    takeFeed(status)
    {
        const hasCaughtUp = null !== this.feed && 'LIVE' !== this.feed && 'LIVE' === status.state;
        this.feed = status.state;
        this.node = status.node;
        this.takeEventSeq(status.eventSeq);
        return hasCaughtUp;
    }

    /**
     * Whether the gateway, live again after the link was lost, stays behind what this page has seen before: then it
     * serves a venue that was started anew, whose matches and events are numbered from 1 again.
     */
    isOtherVenue(status)
    {
        this.timesBehind = 'LIVE' === status.state && status.eventSeq < this.eventSeqBefore ? this.timesBehind + 1 : 0;
        return this.timesBehind > 1;
    }

    /** Takes the number of an event that the page saw. */
    takeEventSeq(eventSeq)
    {
        if (Number.isFinite(eventSeq))
        {
            this.eventSeq = Math.max(this.eventSeq, eventSeq);
            this.heardMs = Date.now();
        }
    }

    /** Takes the state of the page's own link. */
    takeLink(link, connection)
    {
        this.link = link;
        this.retryAtMs = connection.retryAtMs;
        this.attempts = connection.attempts;
        this.askedMs = 0;
        this.answeredAfterMs = 0;
        if (Link.OPEN === link)
        {
            this.everOpen = true;
            this.eventSeqBefore = this.eventSeq;
        }
        else
        {
            this.feed = null;
        }
    }

    /** Draws it all; once a second at least, for the clock and the countdown. */
    draw()
    {
        const asksAgain = isAskingAgain();
        const state = this.shownState(asksAgain);
        const waiting = 'RECONNECTING' === state && Link.WAITING === this.link;
        const seconds = Math.max(1, Math.ceil((this.retryAtMs - Date.now()) / 1000));
        this.parts.root.dataset.state = state;
        this.text(this.parts.state, BADGES[state] ?? state);
        this.text(this.parts.node, this.node >= 0 && null !== this.node ? String(this.node) : '–');
        this.text(this.parts.event, this.eventSeq > 0 ? formatNumber(this.eventSeq) : '–');
        this.text(this.parts.clock, clockOf(Date.now()));
        document.body.dataset.stale = String(this.isStale() || 'BEHIND' === state);
        const known = this.heardMs > 0 ? ' Prices are the last known, of ' + clockOf(this.heardMs) + ' UTC.' : '';
        const words = {
            CATCHING_UP: 'The gateway is catching up with the venue: prices are behind until it is done.',
            BEHIND: 'The line to the gateway is slow: prices come ' + Math.round(this.delayMs() / 1000) + ' s late.',
            LOADING: asksAgain ? 'The line to the gateway is slow: some answers were cut off, and are asked for again.' : '',
            DISCONNECTED: 'The gateway has lost the venue and is looking for another node.' + known,
            STALE: 'The feed of this market is silent or down. Prices are the last known.',
            GAPPED: 'The feed of this market has missed an update, and its book is fetched anew.',
            RECONNECTING: 'This page has lost the gateway.' + known +
                (waiting ? ' Next attempt in ' + seconds + ' s (attempt ' + this.attempts + ').' : ' Connecting …')
        }[state] ?? '';
        this.parts.notice.hidden = '' === words;
        this.parts.notice.dataset.state = state;
        this.text(this.parts.text, words);
        this.parts.retry.hidden = !waiting;
    }

    text(node, text)
    {
        if (node.textContent !== text)
        {
            node.textContent = text;
        }
    }
}
