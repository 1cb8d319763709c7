//! The manifest of a SCORM 1.2 package.

use super::StudentWork;
use crate::draw::escape_xml;
use crate::model::Lang;
use crate::scenario::Scenario;

/// Returns the `imsmanifest.xml` for a package that contains `scorm.js` and a handout in `index.html`.
#[must_use]
pub fn scorm_manifest(handout: &Scenario, lang: Lang) -> String {
    let title = Some(handout.title.get(lang)).filter(|title| !title.trim().is_empty());
    let title = escape_xml(title.unwrap_or(handout.spec().name.get(lang)));
    let key = StudentWork::key(handout);
    format!(
        r#"<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="quorate-{key}" version="1"
    xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2" xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata><schema>ADL SCORM</schema><schemaversion>1.2</schemaversion></metadata>
  <organizations default="course">
    <organization identifier="course">
      <title>{title}</title>
      <item identifier="lesson-{key}" identifierref="page" isvisible="true"><title>{title}</title></item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="index.html">
      <file href="index.html"/>
      <file href="scorm.js"/>
    </resource>
  </resources>
</manifest>
"#
    )
}
