// What each provider takes and answers, model-labelled, from the sources that
// channels.toml names: the request line, the header that logs in, the body's schema, and a yes.
const text = (maxLength = 1e6) => ({type: 'string', minLength: 1, maxLength});
const like = (pattern) => ({type: 'string', pattern});
const one = (...values) => ({enum: values});
const list = (items) => ({type: 'array', minItems: 1, items});
const any = (...anyOf) => ({anyOf});
const object = (needed, optional = {}) => ({
  type: 'object', required: Object.keys(needed), properties: {...needed, ...optional},
  additionalProperties: false,
});
const [flag, number, url] = [{type: 'boolean'}, {type: 'integer'}, like('^https?://\\S+$')];
const [time, phone, colour] = [like('^\\d{4}-.*Z$'), like('^\\+\\d+$'), like('^#[0-9a-f]{6}$')];
const details = {type: 'object', additionalProperties: text()};

const plain = (most) => object({type: one('plain_text'), text: text(most)}, {emoji: flag});
const slack = {text: text(40000), mrkdwn: one(false), attachments: list(object({color: colour, blocks: list(any(
    object({type: one('section'), text: plain(3000)}),
    object({type: one('section'), text: object({type: one('mrkdwn'), text: like('^<https?://[^\\s|<>]+\\|[\\w ]+>$')})})))}))};
const attachments = list(object({color: colour, title: text(), text: text(7900)},
                                {fallback: text(), title_link: url, fields: list(object({title: one(''), value: text()}))}));
const card = object({
  '$schema': url, 'type': one('AdaptiveCard'), 'version': one('1.4'),
  'body': list(object({type: one('RichTextBlock'), inlines: list(object(
      {type: one('TextRun'), text: text()},
      {weight: one('Bolder'), size: one('Medium'), color: one('Default', 'Good', 'Attention', 'Warning', 'Accent')}))})),
}, {msteams: object({width: one('Full')}), fallbackText: text(),
    actions: list(object({type: one('Action.OpenUrl'), title: text(), url}))});
const widget = any(object({textParagraph: object({text: text()})}), object({buttonList: object(
    {buttons: list(object({text: text(), onClick: object({openLink: object({url})})}))})}));
const pager = {routing_key: like('^.{32}$'), dedup_key: text(255)};

export const providers = {
  slack: {line: /^POST hooks.slack.com\/services\//, body: object(slack), yes: [200, 'ok']},
  slack_bot: {line: /^POST slack.com\/api\/chat.postMessage$/, login: ['authorization', /^Bearer xoxb-/],
    body: object({...slack, channel: text()}, {thread_ts: text(), reply_broadcast: flag, unfurl_links: flag}),
    yes: [200, '{"ok":true,"ts":"17.1"}']},
  discord: {line: /^POST discord.com\/api\/webhooks\/.*\?wait=true$/,
    body: object({allowed_mentions: one({parse: []}), embeds: list(object(
        {title: text(256), description: text(4096)},
        {color: number, url, timestamp: time, fields: list(object({name: text(256), value: text(1024)}))}))})},
  telegram: {line: /^POST api.telegram.org\/bot\d+:\w+\/sendMessage$/,
    body: object({chat_id: text(), parse_mode: one('HTML'), text: {...text(4096), pattern: '^([^<>&]|</?b>|&(lt|gt|amp|quot);)*$'}},
                 {link_preview_options: object({is_disabled: flag}), disable_notification: flag,
                  reply_parameters: object({message_id: number}, {allow_sending_without_reply: flag}),
                  reply_markup: object({inline_keyboard: list(list(object({text: text(), url})))})}),
    yes: [200, '{"ok":true,"result":{"message_id":7}}']},
  teams: {line: /^POST .*powerplatform.com\/.*sig=/, yes: [202], bytes: 28000,
    body: object({type: one('message'), attachments: list(object(
        {contentType: one('application/vnd.microsoft.card.adaptive'), contentUrl: one(null), content: card}))})},
  google_chat: {line: /^POST chat.googleapis.com\/v1\/spaces\/\w+\/messages\?key=[^?]*&requestId=/, bytes: 32000,
    body: object({thread: object({threadKey: text(4000)}), fallbackText: text(), cardsV2: list(object({cardId: text(),
      card: object({header: object({title: text()}), sections: list(object({widgets: list(widget)}))})}))})},
  mattermost: {line: /^POST .*\/hooks\/\w+$/, body: object({attachments}), yes: [200, 'ok']},
  rocket_chat: {line: /^POST .*\/hooks\//, body: object({text: text(1000), attachments}), yes: [200, '{"success":true}']},
  matrix: {line: /^PUT .*\/_matrix\/client\/v3\/rooms\/%21[^/:]+\/send\/m.room.message\/[\w-]+$/,
    login: ['authorization', /^Bearer ./], bytes: 65536, yes: [200, '{"event_id":"$e"}'],
    body: object({'msgtype': one('m.text'), 'body': text(), 'm.mentions': one({}),
                  'format': one('org.matrix.custom.html'), 'formatted_body': text()},
                 {'m.relates_to': object({'rel_type': one('m.thread'), 'event_id': one('$e'), 'is_falling_back': one(true),
                                          'm.in_reply_to': object({event_id: one('$e')})})})},
  zulip: {line: /^POST .*\/api\/v1\/messages$/, login: ['authorization', /^Basic ./], isForm: true,
    body: object({type: one('stream'), to: text(), topic: text(60), content: text(10000)}),
    yes: [200, '{"result":"success"}']},
  ntfy: {line: /^POST ntfy.sh\/$/,
    body: object({topic: text(64), message: text(4096)},
                 {title: text(), priority: one(1, 2, 3, 4, 5), tags: list(text()), click: url, sequence_id: like('^[\\w-]{1,64}$'),
                  actions: list(object({action: one('view'), label: text(), url}))})},
  gotify: {line: /^POST .*\/message$/, login: ['x-gotify-key', /./],
    body: object({message: text()}, {title: text(), priority: number, extras: {type: 'object', propertyNames: like('::')}})},
  pushover: {line: /^POST api.pushover.net\/1\/(messages|receipts\/cancel_by_tag\/[\w-]+).json$/, isForm: true,
    body: any(object({token: text(30)}), object(
        {token: text(30), user: text(30), message: text(1024)},
        {title: text(250), url: text(512), url_title: text(100), priority: one('-1', '0', '1', '2'),
         retry: like('^\\d+$'), expire: like('^\\d+$'), tags: text(), timestamp: like('^\\d{10}$')})),
    yes: [200, '{"status":1}']},
  pushbullet: {line: /^POST api.pushbullet.com\/v2\/pushes$/, login: ['access-token', /./],
    body: object({type: one('link'), title: text(), body: text(), url, guid: text()})},
  pagerduty: {line: /^POST events.pagerduty.com\/v2\/enqueue$/, yes: [202],
    body: any(object({...pager, event_action: one('acknowledge', 'resolve')}), object(
        {...pager, event_action: one('trigger'), payload: object(
            {summary: text(1024), source: text(), severity: one('critical', 'error', 'warning', 'info')},
            {timestamp: time, custom_details: details})},
        {client: text(), client_url: url}))},
  opsgenie: {line: /^POST api.atlassian.com\/jsm\/ops\/integration\/v2\/alerts(\/[\w-]+\/(close|acknowledge)\?identifierType=alias)?$/,
    login: ['authorization', /^GenieKey ./], yes: [202],
    body: any(object({source: text(100), note: text(25000)}), object(
        {message: text(130), alias: text(512)},
        {description: text(15000), source: text(100), entity: text(512), priority: like('^P[1-5]$'), details}))},
  splunk_on_call: {line: /^POST alert.victorops.com\/integrations\/generic\//, yes: [200, '{"result":"success"}'],
    body: object({message_type: one('CRITICAL', 'WARNING', 'INFO', 'ACKNOWLEDGEMENT', 'RECOVERY'), entity_id: text()},
                 {entity_display_name: text(), state_message: text(20480), monitoring_tool: text(), state_start_time: number})},
  incident_io: {line: /^POST api.incident.io\/v2\/alert_events\/http\/\w+$/, login: ['authorization', /^Bearer ./], yes: [202],
    body: object({title: text(), status: one('firing', 'resolved'), deduplication_key: text()},
                 {description: text(), source_url: url, metadata: details})},
  grafana_oncall: {line: /^POST .*\/integrations\/v1\/formatted_webhook\/\w+\/$/,
    body: object({alert_uid: text(), title: text(), state: one('alerting', 'ok')}, {message: text(), link_to_upstream_details: url})},
  home_assistant: {line: /^POST .*\/api\/services\/notify\/notify$/, login: ['authorization', /^Bearer ./],
    body: object({message: text()}, {title: text(), data: details})},
  twilio: {line: /^POST api.twilio.com\/2010-04-01\/Accounts\/AC\w{32}\/Messages.json$/, login: ['authorization', /^Basic QU/],
    isForm: true, body: object({From: phone, To: phone, Body: text(1600)}, {SmartEncoded: one('true')}), yes: [201, '{"sid":"SM1"}']},
  vonage: {line: /^POST rest.nexmo.com\/sms\/json$/, isForm: true, yes: [200, '{"messages":[{"status":"0"}]}'],
    body: object({api_key: text(), api_secret: text(), from: text(), to: like('^\\d{7,15}$'), text: text(1000), type: one('text', 'unicode')})},
  signal: {line: /^POST .*\/v2\/send$/, yes: [201],
    body: object({number: phone, recipients: list(phone), message: text(2000), text_mode: one('normal')})},
  whatsapp: {line: /^POST graph.facebook.com\/v\d+.0\/\d+\/messages$/, login: ['authorization', /^Bearer ./],
    body: object({messaging_product: one('whatsapp'), to: like('^\\d+$'), type: one('template'), template: object(
        {name: text(), language: object({code: text()}), components: list(object({type: one('body'),
          parameters: list(object({type: one('text'), text: like('^[^\\n\\t]{1,512}$')}))}))})})},
  signl4: {line: /^POST connect.signl4.com\/webhook\/\w+$/, yes: [201],
    body: object({'Title': text(), 'Message': text(), 'X-S4-ExternalID': text(), 'X-S4-Status': one('new', 'acknowledged', 'resolved')},
                 {'Link': url, 'X-S4-SourceSystem': text()})},
  bark: {line: /^POST api.day.app\/push$/, bytes: 4096, yes: [200, '{"code":200}'],
    body: object({device_key: text(), body: text()},
                 {id: text(), title: text(), group: text(), level: one('critical', 'timeSensitive', 'active', 'passive'), url})},
  apprise: {line: /^POST .*\/notify\/\w+$/,
    body: object({body: text()}, {title: text(), type: one('info', 'success', 'warning', 'failure'), format: one('text')})},
};
