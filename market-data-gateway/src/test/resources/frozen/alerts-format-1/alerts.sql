--
-- PostgreSQL database dump
--

\restrict 0Etl08hhKpekNblrKEIDK87DDPjBv3kCjl56TRq4zizc9g9tkFg7uiej0mlJl1k

-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

--
--



SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: alert_changes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.alert_changes (
    number bigint NOT NULL,
    alert_id bigint NOT NULL,
    stamp bigint NOT NULL
);


--
-- Name: alert_marks; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.alert_marks (
    shard integer NOT NULL,
    minute bigint NOT NULL,
    event_seq bigint NOT NULL,
    "position" bigint NOT NULL,
    time_ns bigint NOT NULL,
    venue_id bigint NOT NULL,
    epoch integer NOT NULL,
    last_ticks bigint[] NOT NULL
);


--
-- Name: alert_places; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.alert_places (
    shard integer NOT NULL,
    part integer NOT NULL,
    time_ns bigint NOT NULL,
    event_seq bigint NOT NULL
);


--
-- Name: alert_shards; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.alert_shards (
    shard integer NOT NULL,
    alert_id bigint NOT NULL,
    trigger_id bigint NOT NULL,
    change bigint NOT NULL,
    alerts bigint NOT NULL
);


--
-- Name: alert_triggers; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.alert_triggers (
    id bigint NOT NULL,
    alert_id bigint NOT NULL,
    owner text NOT NULL,
    time_ns bigint NOT NULL,
    state text NOT NULL,
    attempts integer NOT NULL,
    webhook text NOT NULL,
    json text NOT NULL,
    is_end boolean NOT NULL
);


--
-- Name: alerts; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.alerts (
    id bigint NOT NULL,
    owner text NOT NULL,
    instrument_id integer NOT NULL,
    symbol text NOT NULL,
    kind text NOT NULL,
    minutes integer NOT NULL,
    text text NOT NULL,
    level bigint NOT NULL,
    pause_seconds integer NOT NULL,
    paused_until_ns bigint NOT NULL,
    expires_ns bigint NOT NULL,
    webhook text NOT NULL,
    after_ns bigint NOT NULL,
    after_seq bigint NOT NULL
);


--
-- Name: format_version; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.format_version (
    store text NOT NULL,
    version integer NOT NULL,
    steps integer NOT NULL
);


--
-- Name: notifier_cursors; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.notifier_cursors (
    source text NOT NULL,
    place bigint NOT NULL
);


--
-- Name: notifier_keys; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.notifier_keys (
    id integer NOT NULL,
    secret text NOT NULL,
    push_public text NOT NULL,
    push_private text NOT NULL
);


--
-- Name: notifier_mailbox; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.notifier_mailbox (
    id text NOT NULL,
    person text NOT NULL,
    number bigint NOT NULL,
    letter text NOT NULL
);


--
-- Name: notifier_messages; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.notifier_messages (
    id text NOT NULL,
    person text NOT NULL,
    channel text NOT NULL,
    type text NOT NULL,
    time_ms bigint NOT NULL,
    text text NOT NULL,
    body text NOT NULL,
    target text NOT NULL,
    trigger_id bigint NOT NULL,
    notices bigint NOT NULL,
    may_be_mail integer NOT NULL,
    attempts integer NOT NULL,
    state integer NOT NULL,
    due_ms bigint NOT NULL,
    number bigint NOT NULL,
    error text NOT NULL,
    has_news integer NOT NULL
);


--
-- Name: notifier_paces; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.notifier_paces (
    person text NOT NULL,
    channel text NOT NULL,
    until_ms bigint NOT NULL,
    sent integer NOT NULL
);


--
-- Name: notifier_people; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.notifier_people (
    person text NOT NULL,
    contacts text NOT NULL
);


--
-- Name: notifier_senders; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.notifier_senders (
    channel text NOT NULL,
    sender text NOT NULL,
    until_ms bigint NOT NULL
);


--
-- Data for Name: alert_changes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.alert_changes VALUES (1, 1, -1922779498987216113);
INSERT INTO public.alert_changes VALUES (2, 2, 1073002391070815052);
INSERT INTO public.alert_changes VALUES (3, 1, 8531547860125265564);


--
-- Data for Name: alert_marks; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.alert_marks VALUES (0, 0, 0, 0, 0, 0, 0, '{}');
INSERT INTO public.alert_marks VALUES (0, 26339520, 3, 1, -1580371200000000000, 0, 0, '{}');


--
-- Data for Name: alert_places; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.alert_places VALUES (0, 0, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 1, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 2, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 3, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 4, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 5, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 6, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 7, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 8, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 9, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 10, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 11, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 12, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 13, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 14, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 15, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 16, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 17, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 18, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 19, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 20, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 21, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 22, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 23, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 24, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 25, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 26, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 27, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 28, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 29, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 30, 1580371202000000000, 5);
INSERT INTO public.alert_places VALUES (0, 31, 1580371202000000000, 5);


--
-- Data for Name: alert_shards; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.alert_shards VALUES (0, 2, 1, 3, 2);


--
-- Data for Name: alert_triggers; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.alert_triggers VALUES (1, 1, 'ann', 1580371202000000000, 'PENDING', 0, 'http://127.0.0.1/hook', '{"triggerId":1,"alertId":1,"symbol":"AAPL","condition":"AT_OR_ABOVE","price":"1.00","tradePrice":"1.00","matchId":1,"eventSeq":5,"timeNs":"1580371202000000000"}', false);


--
-- Data for Name: alerts; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.alerts VALUES (2, 'ann', 1, 'AAPL', 'CROSSES', 0, '1.03', 103, 0, 0, 9223372036854775807, '', 1580371200000000000, 3);
INSERT INTO public.alerts VALUES (1, 'ann', 1, 'AAPL', 'AT_OR_ABOVE', 0, '1.00', 100, 1, 1580371203000000000, 9223372036854775807, 'http://127.0.0.1/hook', 1580371200000000000, 3);


--
-- Data for Name: format_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.format_version VALUES ('notifier', 1, 1);
INSERT INTO public.format_version VALUES ('alerts', 1, 1);


--
-- Data for Name: notifier_cursors; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: notifier_keys; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.notifier_keys VALUES (1, 'X50Ew-aGRzf0TM-UaYYgLN3JFAtfIB2LZ_QiZdY99KnwD5IrlqiC5s9e_JceOQFV', 'MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEkJHVxGO3MBajQcgekiCGzlSH0ixFSE3A3q9hiAyim4wmTssALtGzO3akOWvBqaEaFW5Mm_bQREvrOY6EayuqSg', 'MEECAQAwEwYHKoZIzj0CAQYIKoZIzj0DAQcEJzAlAgEBBCAIvTp1nTIIsimDWaczCeyWMWcj27RjW9ewFNJ0Zx1x9g');


--
-- Data for Name: notifier_mailbox; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.notifier_mailbox VALUES ('msg_ec02e003fdb3929bedcf1a1cc64af80c', 'ann', 1798640377459000, '{"id":"msg_ec02e003fdb3929bedcf1a1cc64af80c","channel":"EMAIL","type":"address.confirmation","time":"2026-12-30T14:19:37.424Z","to":"ann@example.com","subject":"Gavel: Confirm your address","text":"Somebody has asked Gavel to send notices to this address. If that was you, open this link within a day:\n\n/v1/notifier/confirm?token=YW5u.vVe1DbQTl14ZrOu_dhr0uqIkdI-o5vfu\n\nIf it was not, do nothing.\n\nTo get no more mail from Gavel:\n/v1/notifier/unsubscribe?token=YW5u.vVe1DbQTl14ZrOu_dhr0uqIkdI-o5vfu\n"}');
INSERT INTO public.notifier_mailbox VALUES ('msg_0c7fbd7474aa4f053d1020a1c8d82620', 'ann', 1798640377639000, '{"id":"msg_0c7fbd7474aa4f053d1020a1c8d82620","channel":"EMAIL","type":"alert.triggered","time":"2020-01-30T08:00:02Z","to":"ann@example.com","subject":"Gavel: AAPL traded at 1.00 (your alert: at or above 1.00).","text":"AAPL traded at 1.00 (your alert: at or above 1.00).\n\nAt 2020-01-30T08:00:02Z\n\nTo get no more mail from Gavel:\n/v1/notifier/unsubscribe?token=YW5u.vVe1DbQTl14ZrOu_dhr0uqIkdI-o5vfu\n"}');
INSERT INTO public.notifier_mailbox VALUES ('msg_826af2f031c1aa6e4bd7b2ef80dcf6d5', 'ann', 1798640377644000, '{"id":"msg_826af2f031c1aa6e4bd7b2ef80dcf6d5","channel":"PUSH","type":"alert.triggered","time":"2020-01-30T08:00:02Z","subject":"AAPL traded at 1.00 (your alert: at or above 1.00).","text":"AAPL traded at 1.00 (your alert: at or above 1.00).","payload":"{\"id\":\"msg_826af2f031c1aa6e4bd7b2ef80dcf6d5\",\"type\":\"alert.triggered\",\"title\":\"Gavel\",\"text\":\"AAPL traded at 1.00 (your alert: at or above 1.00).\",\"time\":\"2020-01-30T08:00:02Z\"}"}');


--
-- Data for Name: notifier_messages; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.notifier_messages VALUES ('msg_91beaa3f7184ca8f5103c7240e628a82', 'ann', 'WEBHOOK', 'alert.triggered', 1580371202000, 'Trigger 1 for its alert''s webhook', '{"triggerId":1,"alertId":1,"symbol":"AAPL","condition":"AT_OR_ABOVE","price":"1.00","tradePrice":"1.00","matchId":1,"eventSeq":5,"timeNs":"1580371202000000000"}', 'http://127.0.0.1/hook', 1, 0, 0, 1, 0, 1798640378660, 1798640377631002, '127.0.0.1 is in the venue''s own network', 1);


--
-- Data for Name: notifier_paces; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.notifier_paces VALUES ('ann', 'EMAIL', 1798640437634, 1);
INSERT INTO public.notifier_paces VALUES ('ann', 'PUSH', 1798640437641, 1);


--
-- Data for Name: notifier_people; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.notifier_people VALUES ('ann', '{"choices":{"ALERT":["EMAIL","PUSH"]},"address":{"text":"ann@example.com","token":"vVe1DbQTl14ZrOu_dhr0uqIkdI-o5vfu","askedMs":1798640377307,"isConfirmed":true},"browsers":[{"id":"8dd0d552718c5ad0827548b1ea199b5f","endpoint":"https://push.example.com/1","p256dh":"BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4","auth":"BTBZMqHH6r4Tts7J_aSIgg","sinceMs":1798640377498}],"webhook":"http://127.0.0.1/own","secretGeneration":1,"oldSecretUntilMs":1798640377538,"confirmationsMs":[1798640377401]}');


--
-- Data for Name: notifier_senders; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Name: alert_changes alert_changes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.alert_changes
    ADD CONSTRAINT alert_changes_pkey PRIMARY KEY (number);


--
-- Name: alert_marks alert_marks_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.alert_marks
    ADD CONSTRAINT alert_marks_pkey PRIMARY KEY (shard, minute);


--
-- Name: alert_places alert_places_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.alert_places
    ADD CONSTRAINT alert_places_pkey PRIMARY KEY (shard, part);


--
-- Name: alert_shards alert_shards_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.alert_shards
    ADD CONSTRAINT alert_shards_pkey PRIMARY KEY (shard);


--
-- Name: alert_triggers alert_triggers_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.alert_triggers
    ADD CONSTRAINT alert_triggers_pkey PRIMARY KEY (id);


--
-- Name: alerts alerts_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.alerts
    ADD CONSTRAINT alerts_pkey PRIMARY KEY (id);


--
-- Name: format_version format_version_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.format_version
    ADD CONSTRAINT format_version_pkey PRIMARY KEY (store);


--
-- Name: notifier_cursors notifier_cursors_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notifier_cursors
    ADD CONSTRAINT notifier_cursors_pkey PRIMARY KEY (source);


--
-- Name: notifier_keys notifier_keys_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notifier_keys
    ADD CONSTRAINT notifier_keys_pkey PRIMARY KEY (id);


--
-- Name: notifier_mailbox notifier_mailbox_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notifier_mailbox
    ADD CONSTRAINT notifier_mailbox_pkey PRIMARY KEY (id);


--
-- Name: notifier_messages notifier_messages_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notifier_messages
    ADD CONSTRAINT notifier_messages_pkey PRIMARY KEY (id);


--
-- Name: notifier_paces notifier_paces_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notifier_paces
    ADD CONSTRAINT notifier_paces_pkey PRIMARY KEY (person, channel);


--
-- Name: notifier_people notifier_people_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notifier_people
    ADD CONSTRAINT notifier_people_pkey PRIMARY KEY (person);


--
-- Name: notifier_senders notifier_senders_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notifier_senders
    ADD CONSTRAINT notifier_senders_pkey PRIMARY KEY (channel);


--
-- Name: alert_triggers_of_owner; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX alert_triggers_of_owner ON public.alert_triggers USING btree (owner, id);


--
-- Name: alerts_expiring; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX alerts_expiring ON public.alerts USING btree (expires_ns) WHERE (expires_ns < '9223372036854775807'::bigint);


--
-- Name: alerts_of_owner; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX alerts_of_owner ON public.alerts USING btree (owner, id);


--
-- Name: notifier_due; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX notifier_due ON public.notifier_messages USING btree (channel, state, due_ms, number);


--
-- Name: notifier_letters; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX notifier_letters ON public.notifier_mailbox USING btree (person, number);


--
-- Name: notifier_news; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX notifier_news ON public.notifier_messages USING btree (trigger_id) WHERE (has_news = 1);


--
-- Name: notifier_of_person; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX notifier_of_person ON public.notifier_messages USING btree (person, channel, state);


--
-- PostgreSQL database dump complete
--

\unrestrict 0Etl08hhKpekNblrKEIDK87DDPjBv3kCjl56TRq4zizc9g9tkFg7uiej0mlJl1k

